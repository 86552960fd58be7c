/** The workstations' terminals at the cursor. Their text comes from the trace, so it follows stepping and faults. */

import {
  type KeyboardEvent,
  type ReactElement,
  type RefObject,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { isSimulatedCommand } from '../../../simulation/trace/other-users.ts'
import { Button } from '../../../ui/drawing/controls/button.tsx'
import { lessonModelOf } from '../../../ui/drawing/picture/load-model.ts'
import { Announce, useOldLines } from '../../../ui/lesson/story/announce.tsx'
import type { AppState, RunView } from '../../../ui/store/app-state.ts'
import { useApp, useAppStore } from '../../../ui/store/context.ts'
import { lookInside } from '../../../ui/store/inside/entering.ts'
import { levelHere, pathOf } from '../../../ui/store/inside/level-here.ts'
import { isOnPage } from '../../../ui/store/modes/mode.ts'
import { shellHosts } from '../../../ui/store/modes/shell.ts'
import {
  type ScreenLine,
  type TerminalState,
  terminalRecords,
  terminalState,
} from '../analysis/screen.ts'
import { commandTopic } from '../analysis/work.ts'
import { CaptionBar } from './caption-bar.tsx'
import { Prompt } from './prompt.tsx'
import './terminal.css'
import { countWhile } from '../../../base/search.ts'

export { CommandCaption } from './caption-bar.tsx'

import { cursorIn } from '../../../ui/store/pictures/other-cursor.ts'

const SCROLLBACK = 1000
/** Of a longer output, only the end is announced. */
const LINES_READ = 100

/** Keeps the previous run while the next one arrives, so that the prompt never loses the focus. */
function useFinishedRun(isOther: boolean): RunView | null {
  const run = useApp((s) => (isOther ? (s.other ?? s.run) : s.run))
  const [kept, keep] = useState<RunView | null>(null)
  if (run?.summary && run !== kept) keep(run)
  return kept
}

/** A level rewinds the terminals, and leaving it brings their last lines back. Screen readers have heard those already. */
function useIsRepeating(records: ScreenProps['records']): boolean {
  const isInside = useApp((s) => s.inside !== null)
  const inputs = useApp((s) => s.inputs)
  const [left, setLeft] = useState({ isInside, inputs, records: [] as typeof records })
  if (isInside !== left.isInside) setLeft({ isInside, inputs, records })
  return isInside || (left.records === records && left.inputs === inputs)
}

/** The simulated user whose command, transaction or message is open. */
function userInside(state: AppState): string | undefined {
  const [run, level] = [state.run, levelHere(state)]
  if (!run?.setup.otherUsers || !level) return undefined
  // Other workstations may take part too, but the outermost level begins with the one that it is for.
  const [host] = pathOf(state, level.name)[0]?.hosts ?? []
  return run.setup.otherUsers.hosts.find((name) => run.trace.find(name) === host)
}

export function Terminal(): ReactElement | null {
  const comparing = useApp((s) => s.other !== null)
  const [isOther, setOther] = useState(false)
  const [chosen, choose] = useState('')
  const [chosenLarge, setLarge] = useState<boolean>()
  const run = useFinishedRun(isOther)
  const count = useApp((s) => {
    const prefix = run?.trace.prefix(cursorIn(s, run)) ?? 0
    return run ? countWhile(terminalRecords(run.trace), ({ index }) => index < prefix) : 0
  })
  const records = useMemo(
    () => (run ? terminalRecords(run.trace).slice(0, count) : []),
    [run, count],
  )
  const { host: typedOn, time: typedAt } =
    records.findLast((each) => each.type === 'lineTyped' && !isSimulatedCommand(each.command)) ?? {}
  useEffect(() => {
    if (typedOn && typedAt !== undefined) choose(typedOn)
  }, [typedOn, typedAt])
  const visited = useApp(userInside)
  const isOwn = useApp((s) => s.ownScenario !== null)
  // A lesson's own output would be heard before the page's title.
  const isLesson = useApp(isOnPage)
  const isSilent = useIsRepeating(records) || isLesson
  if (!run) return null
  // The list of commands needs the room, until the next command.
  const line = records.findLast(
    (each): each is typeof each & { line: string } =>
      each.type === 'commandBegun' && !isSimulatedCommand(each.command),
  )?.line
  const isLarge = chosenLarge ?? line?.trim() === 'help'
  const hosts = shellHosts(run)
  const current = Math.max(0, hosts.indexOf(visited ?? chosen))
  // Two are shown at once; where there is room for only one, the style sheet hides the other.
  // The rows of other users, or the actions of a user's own scenario, take the room of the second.
  const showsOne = !!run.setup.otherUsers || (isOwn && hosts.length > 1)
  const shown = hosts.filter((_, i) =>
    showsOne ? i === current : i === 0 || i === Math.max(1, current),
  )
  return (
    <div className="terminals" data-large={isLarge}>
      <CaptionBar>
        <Button
          look="line"
          aria-label={`${isLarge ? 'Shrink' : 'Enlarge'} the terminals`}
          onClick={() => setLarge(!isLarge)}
        >
          {isLarge ? 'Shrink' : 'Enlarge'}
        </Button>
      </CaptionBar>
      <div className="terminal-tabs" data-needed={comparing || showsOne || hosts.length > 2}>
        {hosts.map((name, i) => (
          <button
            key={name}
            type="button"
            aria-pressed={i === current}
            aria-disabled={visited !== undefined && name !== visited}
            onClick={() => visited ?? choose(name)}
          >
            {name}
          </button>
        ))}
        {comparing ? (
          <button type="button" aria-pressed={isOther} onClick={() => setOther(!isOther)}>
            Run 2
          </button>
        ) : null}
      </div>
      {shown.map((host) => (
        <Screen
          key={host}
          run={run}
          host={host}
          records={records}
          isCurrent={host === hosts[current]}
          isSilent={isSilent}
          readOnly={comparing && isOther}
        />
      ))}
    </div>
  )
}

interface ScreenProps {
  readonly run: RunView
  readonly host: string
  readonly records: ReturnType<typeof terminalRecords>
  readonly isCurrent: boolean
  readonly isSilent: boolean
  readonly readOnly: boolean
}

/** Scrolling by fractions of a pixel may stop just short of the end. */
const END_MARGIN_PX = 4

/** Follows the output and the window's size, unless the user has scrolled back to read. A line of their own brings the end back. */
function useLastLinesInView({ history }: TerminalState): RefObject<HTMLDivElement | null> {
  const screen = useRef<HTMLDivElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each typed line ends the reading
  useLayoutEffect(() => {
    const element = screen.current
    if (!element) return undefined
    let [isReading, top] = [false, 0]
    const follow = (): void => {
      if (!isReading) element.scrollTop = element.scrollHeight
      top = element.scrollTop
    }
    const onScroll = (): void => {
      const { scrollTop, scrollHeight, clientHeight } = element
      const isAtEnd = scrollHeight - scrollTop - clientHeight <= END_MARGIN_PX
      isReading = !isAtEnd && (isReading || scrollTop < top)
    }
    const [size, content] = [new ResizeObserver(follow), new MutationObserver(follow)]
    size.observe(element)
    content.observe(element, { childList: true, subtree: true })
    element.addEventListener('scroll', onScroll, { passive: true })
    return () => {
      size.disconnect()
      content.disconnect()
      element.removeEventListener('scroll', onScroll)
    }
  }, [history.length])
  return screen
}

function Screen({ run, host, records, isCurrent, isSilent, readOnly }: ScreenProps): ReactElement {
  const store = useAppStore()
  const state = useMemo(() => terminalState(records, host), [records, host])
  const { length } = state.lines
  const isOccupied = run.setup.otherUsers?.hosts.includes(host)
  const old = useOldLines(length, length, isSilent || isOccupied)
  const news = state.lines.slice(old).slice(-LINES_READ)
  const screen = useLastLinesInView(state)
  const select = (command: number): void => {
    // A drag that has selected text also ends with a click.
    if (getSelection()?.type === 'Range') return
    lookInside(store, lessonModelOf(run)?.levels?.ofTopic(commandTopic(command)))
  }
  return (
    <section className="terminal" aria-label={`Terminal on ${host}`} data-current={isCurrent}>
      <h3>
        {host} {state.depth > 0 ? 'in transaction' : state.directory}
        {state.depth > 1 ? ` (depth ${state.depth})` : ''}
      </h3>
      <div className="terminal-screen" ref={screen}>
        <Lines lines={state.lines.slice(-SCROLLBACK)} select={select} />
        <Announce>
          {news.map(({ key, text }) => (
            <p key={key}>{text}</p>
          ))}
        </Announce>
        {state.typedAhead.length > 0 ? (
          <p className="terminal-note">{state.typedAhead.join('\n')}</p>
        ) : null}
        {isOccupied ? (
          <p className="terminal-note">Another user types here. You can only read.</p>
        ) : null}
        {readOnly || isOccupied ? null : <Prompt run={run} host={host} state={state} />}
      </div>
    </section>
  )
}

/** The lines are one tab stop; the arrow keys move between them. A letter is meant for the prompt, and is no shortcut. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (/^\S$/u.test(event.key) && !event.ctrlKey && !event.metaKey) {
    event.currentTarget.closest('.terminal')?.querySelector('input')?.focus()
    return event.stopPropagation()
  }
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return
  const next =
    event.currentTarget[event.key === 'ArrowUp' ? 'previousElementSibling' : 'nextElementSibling']
  if (next instanceof HTMLElement) next.focus()
  event.preventDefault()
  event.stopPropagation()
}

/** A command and its output form one target, which opens the command's level. */
function Lines({
  lines,
  select,
}: {
  readonly lines: readonly ScreenLine[]
  readonly select: (command: number) => void
}): ReactElement {
  const blocks: ScreenLine[][] = []
  for (const line of lines) {
    if (blocks.at(-1)?.[0]?.command === line.command) blocks.at(-1)?.push(line)
    else blocks.push([line])
  }
  // As a live region, the log would be read again from the command on, whenever a line was added to its button.
  return (
    <div role="log" aria-label="Terminal output" aria-live="off">
      {blocks.map((block, i) => {
        const { key, command: own } = block[0] as ScreenLine
        return (
          <button
            key={key}
            type="button"
            tabIndex={i === blocks.length - 1 ? 0 : -1}
            onKeyDown={moveFocus}
            onClick={() => select(own)}
          >
            {block.map((line) => (
              <span key={line.key}>{`${line.text}\n`}</span>
            ))}
          </button>
        )
      })}
    </div>
  )
}
