/** A workstation's terminal at the cursor. Its text comes from the trace, so it follows stepping and faults. */

import {
  type KeyboardEvent,
  type ReactElement,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { SHELL_PROGRAM } from '../../../trace/terminal.ts'
import type { RunView } from '../../../ui/store/app-state.ts'
import { useApp } from '../../../ui/store/context.ts'
import { type ScreenLine, terminalRecords, terminalState } from '../analysis/screen.ts'
import { Effects } from './effects.tsx'
import { Prompt } from './prompt.tsx'
import './terminal.css'
import { countWhile } from '../../../trace/search.ts'

const SCROLLBACK = 1000

/** Keeps the previous run while the next one arrives, so that the prompt never loses the focus. */
function useFinishedRun(isOther: boolean): RunView | null {
  const run = useApp((s) => (isOther ? (s.other ?? s.run) : s.run))
  const [kept, keep] = useState<RunView | null>(null)
  if (run?.summary && run !== kept) keep(run)
  return kept
}

export function Terminal(): ReactElement | null {
  const comparing = useApp((s) => s.other !== null)
  const [isOther, setOther] = useState(false)
  const run = useFinishedRun(isOther)
  if (!run) return null
  return (
    <RunTerminal run={run} readOnly={comparing && isOther}>
      {comparing ? (
        <button type="button" aria-pressed={isOther} onClick={() => setOther(!isOther)}>
          Run 2
        </button>
      ) : null}
    </RunTerminal>
  )
}

function RunTerminal({
  run,
  readOnly,
  children,
}: {
  readonly run: RunView
  readonly readOnly: boolean
  readonly children: ReactElement | null
}): ReactElement {
  const { trace, setup } = run
  const records = terminalRecords(trace)
  const count = useApp((s) => {
    const prefix = trace.prefix(s.cursor)
    return countWhile(records, ({ index }) => index < prefix)
  })
  const hosts = Object.entries(setup.programs ?? {})
    .filter(([, { program }]) => program === SHELL_PROGRAM)
    .map(([identity]) => identity.split('.')[0] as string)
  const lastTyped = records.findLast(({ type }, i) => i < count && type === 'lineTyped')
  const [chosen, choose] = useState('')
  const [command, select] = useState(0)
  const [typedOn, typedAt] = [lastTyped?.host, lastTyped?.time]
  useEffect(() => {
    if (typedOn && typedAt !== undefined) choose(typedOn)
  }, [typedOn, typedAt])
  const host = hosts.includes(chosen) ? chosen : (hosts[0] ?? '')
  const state = useMemo(() => terminalState(records.slice(0, count), host), [records, count, host])
  const screen = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (state.lines.length > 0 && command === 0)
      screen.current?.scrollTo({ top: screen.current.scrollHeight })
  }, [state, command])
  // The list of effects takes room from the screen, which could hide the selected line.
  useLayoutEffect(() => {
    const selected = screen.current?.querySelector<HTMLElement>('[aria-pressed="true"]')
    if (command > 0 && selected) screen.current?.scrollTo({ top: selected.offsetTop })
  }, [command])
  const isSelected = command > 0 && state.lines.some((line) => line.command === command)
  return (
    <section className="terminal" aria-label={`Terminal on ${host}`}>
      <div className="terminal-bar">
        <h3>Terminal</h3>
        {hosts.map((name) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === host}
            onClick={() => choose(name)}
          >
            {name}
          </button>
        ))}
        {children}
        <small>{state.depth > 0 ? `in transaction (depth ${state.depth})` : state.directory}</small>
      </div>
      <div className="terminal-screen" ref={screen}>
        <Lines lines={state.lines.slice(-SCROLLBACK)} command={command} select={select} />
        {state.typedAhead.length > 0 ? (
          <p className="terminal-note">{state.typedAhead.join('\n')}</p>
        ) : null}
        {readOnly ? null : <Prompt run={run} host={host} state={state} onType={() => select(0)} />}
      </div>
      {isSelected ? (
        <Effects run={run} command={command} />
      ) : (
        <small className="terminal-hint">Select a line to see what it caused.</small>
      )}
    </section>
  )
}

/** The lines are one tab stop; the arrow keys move between them. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return
  const next =
    event.currentTarget[event.key === 'ArrowUp' ? 'previousElementSibling' : 'nextElementSibling']
  if (next instanceof HTMLElement) next.focus()
  event.preventDefault()
  event.stopPropagation()
}

/** A command and its output form one target, since they have the same effects. */
function Lines({
  lines,
  command,
  select,
}: {
  readonly lines: readonly ScreenLine[]
  readonly command: number
  readonly select: (command: number) => void
}): ReactElement {
  const blocks: ScreenLine[][] = []
  for (const line of lines) {
    if (blocks.at(-1)?.[0]?.command === line.command) blocks.at(-1)?.push(line)
    else blocks.push([line])
  }
  return (
    <div role="log" aria-label="Terminal output">
      {blocks.map((block, i) => {
        const { key, command: own } = block[0] as ScreenLine
        return (
          <button
            key={key}
            type="button"
            tabIndex={i === blocks.length - 1 ? 0 : -1}
            aria-pressed={own > 0 && own === command}
            onKeyDown={moveFocus}
            onClick={() => select(own === command ? 0 : own)}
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
