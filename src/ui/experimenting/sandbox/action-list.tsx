/** The list of a Sandbox's actions, or of a scenario's lines, with their results at the instant on screen. */

import {
  type CSSProperties,
  type ReactElement,
  useCallback,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { EditAsText } from '../../authoring/scenario-text/parts.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { bringIntoView } from '../../drawing/controls/keep-in-view.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { sandboxAnswerHere } from '../../store/modes/mode.ts'
import { laterActions, removeLaterActions } from '../../store/modes/operations.ts'
import { actionsOf } from '../../store/modes/replay.ts'
import { whenReady } from '../../store/runs/when-ready.ts'
import { CompareButton } from '../experiment/compare-button.tsx'
import { ActionForm } from './action-form.tsx'
import { resultsHere } from './action-results.ts'
import { ActionRow, buttonsOf } from './action-row.tsx'
import { allOf, ListHeader } from './folding-column.tsx'
import { type Listed, labelOf, listedPress, otherWordsOf, resultOfRow } from './listed-actions.ts'
import { useListed } from './listed-here.ts'
import { rowsHere, runHere } from './press-rows.ts'
import { comparedWordsHere } from './scenario-lines.ts'
import './action-list.css'

const TITLE = 'Your actions'

/** Scrolls only the list, because the page must not move while the clock runs. */
function showRow(box: HTMLElement): void {
  const row = box.querySelector('[aria-current="true"]')
  if (!row) return
  const last = box.querySelector('.action-form') ?? row
  const { top, bottom } = box.getBoundingClientRect()
  const toLast = Math.max(0, Math.ceil(last.getBoundingClientRect().bottom - bottom))
  box.scrollTop += Math.min(row.getBoundingClientRect().top - top, toLast)
}

function AllRows(): ReactElement | null {
  const store = useAppStore()
  const [rows, results] = [useListed(), useApp(resultsHere)]
  const compared = useApp(useShallow(comparedWordsHere))
  const begun = useApp((s) => rows.findLastIndex(({ time }) => time <= s.cursor.time))
  const hasLater = useApp(
    (s) => !(s.presenting && s.ownScenario) && !sandboxAnswerHere(s) && laterActions(s).length > 0,
  )
  const [chosenAction, choose] = useState<Intervention>()
  const chosen = rows.findIndex(({ actions }) => chosenAction && actions.includes(chosenAction))
  const current = chosen >= 0 ? chosen : Math.max(0, begun)
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const list = box.current
    if (!list || current >= rows.length) return undefined
    if (chosen >= 0) bringIntoView(list.querySelector('.action-form'))
    // It reports at once, and again when the list or a row gets another height.
    const observer = new ResizeObserver(() => showRow(list))
    for (const each of [list, ...list.querySelectorAll('[aria-current="true"], .action-form')])
      observer.observe(each)
    return () => observer.disconnect()
  }, [rows.length, current, chosen])
  const toggle = useCallback(
    ({ time, actions }: Listed): void => {
      const isOpen = chosenAction !== undefined && actions.includes(chosenAction)
      choose(isOpen ? undefined : actions[0])
      if (!isOpen) whenReady(store, () => store.getState().seek({ time, ordinal: -1 }))
    },
    [store, chosenAction],
  )
  if (rows.length === 0) return null
  // A text has no times, and gives a line's only on request.
  const hasTime = rows.every(({ line }) => !line)
  const elements = rows.map((row, i) => (
    <ActionRow
      // biome-ignore lint/suspicious/noArrayIndexKey: actions can be equal, and hold no state
      key={i}
      row={row}
      result={resultOfRow(row, results, i <= begun)}
      compared={otherWordsOf(row, resultOfRow(row, results, i <= begun), compared)}
      hasTime={hasTime}
      isChosen={i === chosen}
      isCurrent={i === current}
      toggle={toggle}
    />
  ))
  const onEdit = (replacement?: Intervention): void => {
    const buttons = buttonsOf(box.current)
    // Rows are keyed by their place, so the next action takes the button of one that is removed.
    if (!replacement) buttons[Math.min(chosen, buttons.length - 2)]?.focus()
    choose(replacement)
  }
  const form = <Forms key="form" row={rows[chosen]} above={rows[chosen - 1]} onEdit={onEdit} />
  const letters = Math.max(0, ...rows.map(({ terminal = '' }) => terminal.length))
  return (
    <div className="action-rows" ref={box} style={{ '--letters': letters } as CSSProperties}>
      <table aria-label={TITLE}>
        <tbody>{elements.toSpliced(chosen + 1, 0, form)}</tbody>
      </table>
      {hasLater ? (
        <Button className="text-button" onClick={movingFocus(() => removeLaterActions(store))}>
          Remove later actions
        </Button>
      ) : null}
    </div>
  )
}

function Forms(props: {
  readonly row: Listed | undefined
  readonly above: Listed | undefined
  readonly onEdit: (replacement?: Intervention) => void
}): ReactElement | null {
  const model = useApp((s) => lessonModelOf(runHere(s)))
  const actions = props.row?.actions ?? []
  if (actions.length === 0) return null
  return (
    <tr data-chosen="true">
      <td colSpan={4}>
        {actions.map((action, i) => (
          <ActionForm
            // biome-ignore lint/suspicious/noArrayIndexKey: a form keeps the focus when its action is moved
            key={i}
            action={action}
            name={actions.length > 1 ? labelOf(model, action) : undefined}
            aboveNs={props.above?.time}
            onEdit={props.onEdit}
          />
        ))}
      </td>
    </tr>
  )
}

/** Every row. */
export function ActionList(): ReactElement {
  const isEmpty = useApp((s) => actionsOf(s).length === 0)
  return (
    <>
      <header className="action-header">
        <h2>{TITLE}</h2>
        {isEmpty ? null : <CompareButton look="quiet" />}
        <EditAsText />
      </header>
      <AllRows />
    </>
  )
}

/** How many of the rows with the latest news a folded list has. */
const MOST_ROWS = 6

/** For a column that has no room for the whole list. Until the user asks for that, it has only the latest operations. */
export function FoldedActionList(): ReactElement | null {
  const [presses, actions] = [useApp(rowsHere), useApp((s) => actionsOf(s).length)]
  const isBesideCard = useApp((s) => s.pane === 'parameters')
  const isShell = useApp((s) => s.mode.kind === 'shell')
  const [showsAll, setShowsAll] = useState(false)
  const total = actions + (isShell ? 0 : presses.filter(({ parts }) => !parts[0]?.call).length)
  if (total === 0 && presses.length === 0) return null
  return (
    <section className="sandbox-operations">
      <ListHeader
        title={TITLE}
        all={total > 1 || actions > 0 || showsAll ? allOf(total, 'action') : undefined}
        showsAll={showsAll}
        onToggle={() => setShowsAll(!showsAll)}
      >
        {isBesideCard ? null : <CompareButton look="quiet" />}
      </ListHeader>
      {showsAll ? <AllRows /> : null}
      {showsAll || presses.length === 0 ? null : (
        <table aria-label={TITLE}>
          <tbody>
            {presses.map((press, i) =>
              press.age < MOST_ROWS ? (
                // biome-ignore lint/suspicious/noArrayIndexKey: operations can be equal, and hold no state
                <ActionRow key={i} row={listedPress(press)} result={press} />
              ) : null,
            )}
          </tbody>
        </table>
      )}
    </section>
  )
}
