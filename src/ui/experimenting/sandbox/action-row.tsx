/** One row of the list of actions, with its result and its reasons. */

import { type KeyboardEvent, memo, type ReactElement } from 'react'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import type { ActionResult } from './action-results.ts'
import type { Listed } from './listed-actions.ts'

export const buttonsOf = (list: Element | null): HTMLElement[] => [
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

interface Props {
  readonly row: Listed
  readonly result: ActionResult | undefined
  /** Its result in the second run, if that is another. */
  readonly compared?: string | undefined
  readonly hasTime?: boolean
  readonly isChosen?: boolean
  /** It is the chosen row, or else the latest that has happened. */
  readonly isCurrent?: boolean
  /** Without it, the row cannot be chosen, and folds away when it is old. */
  readonly toggle?: (row: Listed) => void
}

export const ActionRow = memo(function ActionRow(props: Props): ReactElement {
  const { row, result, compared, hasTime, isChosen, isCurrent, toggle } = props
  const { time, terminal, label, line, press } = row
  const outcomes = press && !line ? press.outcomes : result ? [result] : []
  return (
    <tr
      data-state={result?.state}
      data-chosen={isChosen}
      data-fold={toggle ? undefined : `row ${press?.age}`}
      aria-current={isCurrent}
    >
      {hasTime ? <td className="action-time">{shortTime(time)}</td> : null}
      {hasTime ? <td className="action-terminal">{terminal}</td> : null}
      <th scope="row" data-typed={terminal !== undefined || line !== undefined}>
        {toggle ? (
          <button
            type="button"
            aria-expanded={row.actions.length > 0 ? isChosen : undefined}
            tabIndex={isCurrent ? 0 : -1}
            onClick={() => toggle(row)}
            onKeyDown={moveFocus}
          >
            {terminal && !hasTime ? `${terminal} ` : null}
            {label || '(empty line)'}
          </button>
        ) : (
          label
        )}
      </th>
      <td className="action-result">
        {compared ? <span data-outcome="run">Run 1: </span> : null}
        {outcomes.map((each, n) => (
          <span key={each.words} data-outcome={each.state}>
            {each.words}
            {n < outcomes.length - 1 ? '; ' : ''}
          </span>
        ))}
      </td>
      {result?.note ? <td className="action-note">{result.note}</td> : null}
      {press?.reasons.map((reason) => (
        <td key={reason} className="deciding-reason">
          {compared ? 'Run 1: ' : null}
          {press.laterReasons.includes(reason) ? 'Later, ' : null}
          <Bold text={reason} />
        </td>
      ))}
      {compared ? <td className="action-note">Run 2: {compared}</td> : null}
    </tr>
  )
})
