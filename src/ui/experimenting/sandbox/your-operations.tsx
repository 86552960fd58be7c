/** The user's operations at the instant on screen, and the actions that are still to come. */

import { type PropsWithChildren, type ReactElement, useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { actionWords } from '../../../analysis/sandbox/event-lines.ts'
import { linesNotBegun } from '../../../analysis/sandbox/typed-commands.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { isHeldAt, releasedAt } from '../../../simulation/trace/calls.ts'
import {
  type Intervention,
  interventionName,
  isTyped,
} from '../../../simulation/trace/run-inputs.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { ActionControls, type OwnAction, useOwnActions } from '../../lesson/story/done.tsx'
import type { AppState } from '../../store/app-state.ts'
import { presentOf } from '../../store/changes/by-hand.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { sandboxAnswerHere } from '../../store/modes/mode.ts'
import { laterActions, removeLaterActions } from '../../store/modes/operations.ts'
import { CompareButton } from '../experiment/compare-button.tsx'
import { allOf, ListHeader } from './folding-column.tsx'
import { type PressRow, rowsHere, runHere } from './press-rows.ts'

/** An empty line only lets time pass. */
const isTypedLine = (action: Intervention): boolean => isTyped(action) && !!action.text?.trim()

/** A line has a row only once its command has begun. */
function linesWithoutRow(state: AppState): Intervention[] {
  const trace = lessonModelOf(runHere(state))?.trace
  const earlier = trace ? linesNotBegun(trace, trace.prefix(state.cursor)) : []
  return [...earlier, ...laterActions(state).filter(isTypedLine)]
}

function Row({ row, children }: PropsWithChildren<{ row: PressRow }>): ReactElement {
  const { label, state, outcomes, reasons, laterReasons, age } = row
  return (
    <tr data-state={state} data-fold={`row ${age}`}>
      <th scope="row">{label}</th>
      <td>
        {outcomes.map((each, n) => (
          <span key={each.words} data-outcome={each.state}>
            {each.words}
            {n < outcomes.length - 1 ? '; ' : ''}
          </span>
        ))}
      </td>
      {reasons.map((reason) => (
        <td key={reason} className="deciding-reason">
          {laterReasons.includes(reason) ? 'Later, ' : null}
          <Bold text={reason} />
        </td>
      ))}
      {children}
    </tr>
  )
}

/** Every row, with the faults and the later actions between them. Each action can be moved or removed. */
function AllActions({
  rows,
  actions,
  otherLines,
}: {
  readonly rows: readonly PressRow[]
  readonly actions: readonly OwnAction[]
  readonly otherLines: readonly Intervention[]
}): ReactElement[] {
  const calls = new Set(rows.flatMap(({ parts }) => parts.map(({ call }) => call)))
  const ofRows = rows.map((row, i) => {
    const own = actions.filter(({ what }) => row.parts.some(({ call }) => call === what))
    const element = (
      // biome-ignore lint/suspicious/noArrayIndexKey: operations can be equal
      <Row key={i} row={row}>
        {own.map((action) => (
          <td key={action.key} className="action-controls">
            {own.length > 1 ? <Bold text={action.sentence} /> : null}
            <ActionControls action={action} />
          </td>
        ))}
      </Row>
    )
    return { time: row.time, index: own[0]?.index ?? actions.length, element }
  })
  const others = actions
    .filter(({ what }) => !calls.has(what))
    .map((action) => {
      const element = (
        <tr key={action.key}>
          <th scope="row">
            <Bold text={action.sentence} />
            {action.isMissed ? ', which had no effect' : ''}
          </th>
          <td className="action-controls">
            <ActionControls action={action} />
          </td>
        </tr>
      )
      return { time: action.what.time, index: action.index, element }
    })
  const lines = otherLines.map(({ time, target, text }, i) => {
    const element = (
      // biome-ignore lint/suspicious/noArrayIndexKey: lines can be equal
      <tr key={`line ${i}`}>
        <th scope="row">
          At {shortTime(time)} you type “{text}” on {target}
        </th>
      </tr>
    )
    return { time, index: actions.length, element }
  })
  return [...ofRows, ...others, ...lines]
    .sort((a, b) => a.time - b.time || a.index - b.index)
    .map(({ element }) => element)
}

/** How many of the rows with the latest news are listed. */
const MOST_ROWS = 6
const MOST_LATER_ACTIONS = 3

export function YourOperations(): ReactElement | null {
  const rows = useApp(rowsHere)
  const actions = useOwnActions()
  const isBesideCard = useApp((s) => s.pane === 'parameters')
  const [showsAll, setShowsAll] = useState(false)
  const otherLines = useApp(useShallow(linesWithoutRow))
  const total =
    actions.length + otherLines.length + rows.filter(({ parts }) => !parts[0]?.call).length
  if (total === 0 && rows.length === 0) return null
  const hasMore = total > 1 || actions.length > 0 || showsAll
  return (
    <section className="sandbox-operations">
      <ListHeader
        title="Your operations"
        all={hasMore ? allOf(total, 'action') : undefined}
        showsAll={showsAll}
        onToggle={() => setShowsAll(!showsAll)}
      >
        {isBesideCard ? null : <CompareButton look="quiet" />}
      </ListHeader>
      {showsAll || rows.length > 0 ? (
        <table aria-label="Your operations">
          <tbody>
            {showsAll ? (
              <AllActions rows={rows} actions={actions} otherLines={otherLines} />
            ) : (
              rows.map((row, i) =>
                row.age < MOST_ROWS ? (
                  // biome-ignore lint/suspicious/noArrayIndexKey: operations can be equal, and hold no state
                  <Row key={i} row={row} />
                ) : null,
              )
            )}
          </tbody>
        </table>
      ) : null}
    </section>
  )
}

/** What the user did after the instant on screen. It happens again unless it is removed. */
export function LaterActions(): ReactElement | null {
  const store = useAppStore()
  const model = useApp((s) => lessonModelOf(runHere(s)))
  useApp((s) => s.inputs)
  const count = useApp((s) => (sandboxAnswerHere(s) ? 0 : laterActions(s).length))
  if (!model || count === 0) return null
  const more = count - MOST_LATER_ACTIONS
  return (
    <section className="later-actions" aria-label="Later actions">
      <ul>
        {laterActions(store.getState())
          .slice(0, MOST_LATER_ACTIONS)
          .map((action, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: actions can be equal, and hold no state
            <li key={i}>
              <Bold text={`At ${shortTime(action.time)} ${actionWords(model, action)}.`} />
            </li>
          ))}
        {more > 0 ? (
          <li>
            There {more > 1 ? 'are' : 'is'} {more} more.
          </li>
        ) : null}
      </ul>
      <Button look="line" onClick={movingFocus(() => removeLaterActions(store))}>
        Remove later actions
      </Button>
    </section>
  )
}

const heldMessages = ({ inputs, cursor }: AppState): Intervention[] =>
  inputs?.interventions.filter((each) => isHeldAt(each, cursor.time)) ?? []

function heldName({ trace, unfolded }: LessonModel, { target }: Intervention): string {
  const [name = '', receiver] = target.split('@')
  const id = trace.find(name)
  const item = unfolded.all.find(({ type, entity }) => type === 'message' && entity === id)
  return `${item?.label ?? 'the message'}${receiver ? ` to ${receiver}` : ''}`
}

/** A held message is released by shortening its hold to the present. */
export function HeldMessages(): ReactElement | null {
  const store = useAppStore()
  const model = useApp((s) => lessonModelOf(runHere(s)))
  const count = useApp((s) => heldMessages(s).length)
  if (!model || count === 0) return null
  const release = (held: Intervention): void => {
    const state = store.getState()
    state.intervene(releasedAt(held, presentOf(state)), held)
  }
  return (
    <div className="suggestions">
      {heldMessages(store.getState()).map((held) => (
        <Button key={interventionName(held)} look="line" onClick={movingFocus(() => release(held))}>
          Release {heldName(model, held)}
        </Button>
      ))}
    </div>
  )
}
