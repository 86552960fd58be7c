/** An act of which one says how much: Enter in the field does it too. */
import { type FormEvent, type ReactElement, useId } from 'react'
import type { ChosenAmount, FaultChoice } from '../../../analysis/faults/fault-menu.ts'
import { readNumber } from '../../../base/typed-number.ts'
import { ACTION_TABLE } from '../../../simulation/trace/actions.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import { endHeldPlayback } from '../../store/action-menu.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { keepArgument } from './asking.ts'

interface Props {
  readonly choice: FaultChoice
  readonly amount: ChosenAmount
}

interface Reading {
  /** As an intervention counts it; null when it cannot be done. */
  readonly value: number | null
  /** Why it cannot. */
  readonly problem: string | null
}

/** What was typed, held against the range that a link's intervention has. */
export function readAmount(
  typed: string,
  label: string,
  action: ActionName,
  amount: ChosenAmount,
): Reading {
  const rule = ACTION_TABLE[action].amount
  const { counts, idle } = amount
  // The words after a field may go on, as in “slots (0–7)”.
  const [unit] = amount.unit.split(' ')
  const min = (rule?.min ?? 0) / counts
  const max = amount.most ?? (rule?.max ?? 1e9) / counts
  const no = (problem: string): Reading => ({ value: null, problem })
  const number = readNumber(typed, { label, unit, min, max, isWhole: amount.most !== undefined })
  if (typeof number === 'string') return no(number)
  if (idle && number === idle.amount) return no(`It would change nothing: ${idle.vain}.`)
  // A link writes what it counts in whole numbers.
  return { value: Math.round(number * counts), problem: null }
}

export function ActWithAmount({ choice, amount }: Props): ReactElement {
  const store = useAppStore()
  const id = useId()
  const typed = useApp((s) => s.lastArguments[choice.label]) ?? String(amount.usual)
  const { value, problem } = readAmount(
    typed,
    `“${choice.label}”`,
    choice.intervention.action,
    amount,
  )
  const act = (event: FormEvent): void => {
    event.preventDefault()
    if (value === null) return
    endHeldPlayback(store)
    store.getState().intervene({ ...choice.intervention, amount: value })
  }
  return (
    <form className="act-much" onSubmit={act} noValidate>
      <button type="submit" className="act" aria-disabled={value === null}>
        {choice.label}
      </button>
      <label>
        <span className="aside">{choice.label} </span>
        {amount.joined}{' '}
        <input
          className="link-text"
          inputMode="decimal"
          autoComplete="off"
          value={typed}
          aria-invalid={problem !== null}
          aria-describedby={problem === null ? undefined : id}
          onChange={(event) => keepArgument(store, choice.label, event.target.value)}
        />{' '}
        {amount.unit}
      </label>
      {problem === null ? null : (
        <p id={id} role="status">
          {problem}
        </p>
      )}
    </form>
  )
}
