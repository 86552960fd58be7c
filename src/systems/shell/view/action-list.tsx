/** Every line and fault of a session, with its result. */

import {
  type CSSProperties,
  type KeyboardEvent,
  memo,
  type ReactElement,
  useCallback,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { actionWords } from '../../../analysis/sandbox/event-lines.ts'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import {
  type Intervention,
  isFromTerminal,
  isOpeningLine,
} from '../../../simulation/trace/run-inputs.ts'
import { Button } from '../../../ui/drawing/controls/button.tsx'
import { movingFocus } from '../../../ui/drawing/controls/focus.ts'
import { bringIntoView } from '../../../ui/drawing/controls/keep-in-view.ts'
import { lessonModelOf } from '../../../ui/drawing/picture/load-model.ts'
import { CompareButton } from '../../../ui/experimenting/experiment/compare-button.tsx'
import { runHere } from '../../../ui/experimenting/sandbox/press-rows.ts'
import { useApp, useAppStore } from '../../../ui/store/context.ts'
import { sandboxAnswerHere } from '../../../ui/store/modes/mode.ts'
import { laterActions, removeLaterActions } from '../../../ui/store/modes/operations.ts'
import { whenReady } from '../../../ui/store/runs/when-ready.ts'
import { ActionForm, draftOf } from './action-form.tsx'
import { type ActionResult, resultsHere } from './action-results.ts'
import { lineOf, terminalOf } from './action-text.ts'
import { useDrafts, useSessionKey } from './drafts.ts'
import { TextForm } from './text-form.tsx'
import './action-list.css'

const buttonsOf = (list: Element | null): HTMLElement[] => [
  ...(list?.querySelectorAll<HTMLElement>('th > button') ?? []),
]

/** The rows are one tab stop, and these keys move between them. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const buttons = buttonsOf(event.currentTarget.closest('table'))
  const at = buttons.indexOf(event.currentTarget)
  const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: buttons.length - 1 }[event.key]
  if (to === undefined) return
  buttons[to]?.focus()
  event.preventDefault()
}

interface RowProps {
  readonly action: Intervention
  readonly line: string
  readonly result: ActionResult | undefined
  readonly isChosen: boolean
  /** It is the chosen row, or else the latest that has happened. */
  readonly isCurrent: boolean
  readonly toggle: (action: Intervention) => void
}

const Row = memo(function Row(props: RowProps): ReactElement {
  const { action, line, result, isChosen, isCurrent, toggle } = props
  return (
    <tr data-state={result?.state} data-chosen={isChosen} aria-current={isCurrent}>
      <td>{shortTime(action.time)}</td>
      <td>{terminalOf(action)}</td>
      <th scope="row" data-typed={isFromTerminal(action)}>
        <button
          type="button"
          aria-expanded={isChosen}
          tabIndex={isCurrent ? 0 : -1}
          onClick={() => toggle(action)}
          onKeyDown={moveFocus}
        >
          {line || '(empty line)'}
        </button>
      </th>
      <td className="action-result">{result?.words}</td>
      {result?.note ? <td className="action-note">{result.note}</td> : null}
    </tr>
  )
})

/** Scrolls only the list, because the page must not move while the clock runs. */
function showRow(box: HTMLElement): void {
  const row = box.querySelector('[aria-current="true"]')
  if (!row) return
  const last = box.querySelector('.action-form') ?? row
  const { top, bottom } = box.getBoundingClientRect()
  const toLast = Math.max(0, Math.ceil(last.getBoundingClientRect().bottom - bottom))
  box.scrollTop += Math.min(row.getBoundingClientRect().top - top, toLast)
}

function Rows({ actions }: { readonly actions: readonly Intervention[] }): ReactElement {
  const store = useAppStore()
  const results = useApp(resultsHere)
  const model = useApp((s) => lessonModelOf(runHere(s)))
  const hasLater = useApp((s) => !sandboxAnswerHere(s) && laterActions(s).length > 0)
  const draft = useDrafts((s) => s.chosen)
  const lines = useMemo(
    () =>
      actions.map((action) =>
        isFromTerminal(action) || !model
          ? lineOf(action)
          : withoutMarks(actionWords(model, action)).replace(/^you /, ''),
      ),
    [actions, model],
  )
  const chosen = draft ? actions.indexOf(draft.action) : -1
  const latest = actions.findLastIndex((action) => results.get(action)?.state !== 'later')
  const current = chosen >= 0 ? chosen : Math.max(0, latest)
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const list = box.current
    if (!list || !actions[current]) return undefined
    if (chosen >= 0) bringIntoView(list.querySelector('.action-form'))
    // It reports at once, and again when the list or a row gets another height.
    const observer = new ResizeObserver(() => showRow(list))
    for (const each of [list, ...list.querySelectorAll('[aria-current="true"], .action-form')])
      observer.observe(each)
    return () => observer.disconnect()
  }, [actions, current, chosen])
  const toggle = useCallback(
    (action: Intervention): void => {
      const isOpen = useDrafts.getState().chosen?.action === action
      useDrafts.setState({ chosen: isOpen ? null : draftOf(action) })
      if (!isOpen) whenReady(store, () => store.getState().seek({ time: action.time, ordinal: -1 }))
    },
    [store],
  )
  const focusNeighbour = (): void => {
    const buttons = buttonsOf(box.current)
    // Rows are keyed by their place, so the next action takes the button of one that is removed.
    buttons[Math.min(chosen, buttons.length - 2)]?.focus()
  }
  const rows = actions.map((action, i) => (
    <Row
      // biome-ignore lint/suspicious/noArrayIndexKey: actions can be equal, and hold no state
      key={i}
      action={action}
      line={lines[i] ?? ''}
      result={results.get(action)}
      isChosen={i === chosen}
      isCurrent={i === current}
      toggle={toggle}
    />
  ))
  const form = draft && chosen >= 0 && (
    <tr key="form" data-chosen="true">
      <td colSpan={4}>
        <ActionForm draft={draft} aboveNs={actions[chosen - 1]?.time} onLeave={focusNeighbour} />
      </td>
    </tr>
  )
  const letters = Math.max(2, ...actions.map((action) => terminalOf(action)?.length ?? 0))
  return (
    <div className="action-rows" ref={box} style={{ '--letters': letters } as CSSProperties}>
      <table aria-label="Your actions">
        <tbody>{form ? rows.toSpliced(chosen + 1, 0, form) : rows}</tbody>
      </table>
      {hasLater ? (
        <Button className="text-button" onClick={movingFocus(() => removeLaterActions(store))}>
          Remove later actions
        </Button>
      ) : null}
    </div>
  )
}

export function ActionList(): ReactElement {
  const all = useApp((s) => s.inputs?.interventions)
  const actions = useMemo(() => all?.filter((each) => !isOpeningLine(each)) ?? [], [all])
  const session = useSessionKey()
  const isText = useDrafts((s) => s.textOpenIn === session)
  const [wasAsked, setAsked] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const showText = (isShown: boolean): void => {
    setAsked(isShown)
    useDrafts.setState({ textOpenIn: isShown ? session : null })
  }
  const closeText = (): void => {
    if (document.activeElement?.closest('.text-form')) button.current?.focus()
    showText(false)
  }
  return (
    <>
      <header className="action-header">
        <h2>Your actions</h2>
        {actions.length > 0 ? <CompareButton look="quiet" /> : null}
        <button type="button" ref={button} onClick={() => showText(!isText)}>
          {isText ? 'Show the list' : 'Edit as text'}
        </button>
      </header>
      {isText ? <TextForm takesFocus={wasAsked} onClose={closeText} /> : null}
      {isText || actions.length === 0 ? null : <Rows actions={actions} />}
    </>
  )
}
