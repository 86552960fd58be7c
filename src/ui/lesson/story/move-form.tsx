/** Moves one of the user's operations or faults to another time. */

import { type FormEvent, type ReactElement, useState } from 'react'
import { readNumber } from '../../../base/typed-number.ts'
import { formatTime, parseTime } from '../../../sharing/links/interventions.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { editIntervention } from '../../store/changes/by-hand.ts'
import { useAppStore } from '../../store/context.ts'

interface Props {
  readonly what: Intervention
  readonly index: number
  /** The entry in words. */
  readonly name: string
}

/** The slider gives a time to the nanosecond, which nobody wants to edit. */
const SHOWN_DIGITS = 5

/** A number without a unit is in ms. A string says what is wrong. */
export function readTime(typed: string, label: string): number | string {
  const unit = /[nuµμm]?s(?=\s*$)/i.exec(typed)?.[0] ?? 'ms'
  const number = readNumber(typed, { label, unit, min: 0 })
  if (typeof number === 'string') return number
  const time = parseTime(`${number}${unit}`)
  return typeof time === 'string' ? `${label}: ${time}.` : time
}

/** The first field in `pane` whose time has been typed, but not applied. */
export const unmovedField = (pane: HTMLElement | null): HTMLElement | null =>
  pane?.querySelector<HTMLElement>('[data-unmoved="true"]') ?? null

export function MoveForm({ what, index, name }: Props): ReactElement {
  const store = useAppStore()
  const rounded = formatTime(Number(what.time.toPrecision(SHOWN_DIGITS)))
  const [typed, setTyped] = useState(rounded)
  const time = typed === rounded ? what.time : readTime(typed, 'New time')
  const move = (event: FormEvent): void => {
    event.preventDefault()
    const { cut: _cut, ...rest } = what
    if (typeof time === 'string') store.getState().notify({ sentence: time })
    else editIntervention(store, index, { ...rest, time })
  }
  return (
    <form className="move-form" onSubmit={move}>
      New time
      <input
        className="link-text"
        aria-label={`New time: ${name}`}
        data-unmoved={time !== what.time}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
      <Button look="line" type="submit" aria-label={`Move: ${name}`}>
        Move
      </Button>
    </form>
  )
}
