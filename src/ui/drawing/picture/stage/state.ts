/** Looks up the state that a thing on the stage draws. */

import { type Chip, chipText, chipTone, type Tone } from '../../../../analysis/lesson/figure.ts'
import type { RowState } from '../../../../analysis/lesson/model.ts'
import { rowOf } from '../../../../analysis/lesson/row-of.ts'
import { Intervals, latest } from '../../../../analysis/lesson/sorted.ts'
import { lastingPrefix } from '../../../../analysis/sandbox/readable-states.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { cached } from '../../../../base/cached.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { Thing } from '../../../../simulation/trace/stage-plan.ts'
import { pendingTimers } from '../../../../simulation/trace/timers.ts'
import type { Trace } from '../../../../simulation/trace/trace.ts'
import type { CardView } from '../machines/card-view.ts'
import type { Moment } from '../moment.ts'

export interface Value {
  readonly text: string
  readonly tone: Tone
  readonly matches: readonly string[]
  /** The process that it stands for, which can be selected. */
  readonly entity?: string | undefined
}

export interface State {
  /** The last few of `total`. */
  readonly values: readonly Value[]
  readonly total: number
  /** How many values there can be, if the machine sets a limit. */
  readonly capacity?: number | undefined
  /** How much of a timer or a task has passed, from 0 to 1. */
  readonly part?: number | undefined
}

/** A long run has many timers, and each frame asks for those that are pending. */
const timersOf = cached(
  ({ notes }: Trace) =>
    new Intervals((notes?.timers ?? []).map((each) => ({ ...each, at: each.from, end: each.to }))),
)

const elapsed = (from: number, to: number, time: number): number =>
  clamp((time - from) / Math.max(1, to - from), 0, 1)

/** A row gives its part as an interval of time, or as a value such as `0.4` or `40 %`. */
function partOf({ during, chips }: RowState, time: number): number | undefined {
  if (during) return elapsed(...during, time)
  const text = chipText(chips.at(-1) ?? '')
  const part = Number.parseFloat(text) / (text.endsWith('%') ? 100 : 1)
  return Number.isNaN(part) ? undefined : clamp(part, 0, 1)
}

/** The state that a thing draws, unless the thing is hidden at this instant. */
export function stateOfThing(moment: Moment, view: CardView, thing: Thing): State | undefined {
  const isHidden = thing.while !== undefined && !stateOf(moment, view, thing.while)?.total
  return isHidden ? undefined : stateOf(moment, view, thing.state)
}

/** Undefined if the machine has no such state at this instant. */
export function stateOf(
  { model, prefix, time, playback, range, show }: Moment,
  view: CardView,
  name: string,
): State | undefined {
  const [{ trace, setup }, { node, match }] = [model, view]
  const asValue = (chip: Chip): Value => ({
    text: (show.hasValues && typeof chip === 'object' && chip.withValue) || chipText(chip),
    tone: chipTone(chip),
    matches: [name, chipText(chip)].flatMap(match),
  })
  const row = rowOf(node, name)
  if (row) {
    const isHeld = setup.otherUsers && playback === 'paced' && !show.inside
    // While an explanation plays, a dimmed machine must not draw the eye to states that it does not explain.
    const isAside = playback === 'paced' && show.history && !model.cards.includes(node)
    const shown = isAside && range ? Math.min(prefix, range.first) : prefix
    const state = latest(
      row.history,
      isHeld ? lastingPrefix(model.whole ?? model, node, shown) : shown,
    )
    if (!state) return undefined
    const { chips, total } = state
    return { values: chips.map(asValue), total, capacity: row.capacity, part: partOf(state, time) }
  }
  if (name === 'status' || name === 'role') {
    const status = name === 'role' ? latest(node.roles, prefix) : view.status
    return status?.text ? { values: [asValue(status)], total: 1 } : undefined
  }
  if (name === 'processes') {
    const values = view.chips.map((chip) => ({ ...chip, text: chip.name }))
    return { values, total: values.length }
  }
  const pending = timersOf(trace).overlapping(prefix, prefix, NONE)
  const timer = pendingTimers(pending, node.name, prefix).find((each) => each.name === name)
  return timer && { values: [], total: 0, part: elapsed(trace.time(timer.from), timer.dueNs, time) }
}
