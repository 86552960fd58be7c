/** Finds where a run by hand has nothing to do but wait, so that the user can act before a timeout does. */
import { isCall } from '../../simulation/trace/calls.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { LessonModel } from './model.ts'

/** Rounds of messages and their retransmissions are shorter. */
export const LONG_WAIT_NS = 1e9

/** The first instant after the last call from which a decision leaves an operation open, and nothing is decided for long. */
export function waitsAt({ trace, work }: LessonModel, inputs: RunInputs): number | null {
  const last = inputs.interventions.at(-1)
  if (!last || !isCall(last)) return null
  const operations = work().operations.filter(({ isShared }) => !isShared)
  const decided = work().decisions.flatMap(({ at, isShared }) => (isShared ? [] : at))
  const ended = operations.flatMap(({ end }) => (end === NONE ? [] : end))
  const marks = [...decided, ...ended].sort((a, b) => a - b)
  const wait = marks.find((at, i) => {
    const silence = trace.time(marks[i + 1] ?? at) - trace.time(at)
    const isOpen = operations.some(({ start, end }) => start <= at && at < end)
    return isOpen && silence >= LONG_WAIT_NS && trace.time(at) >= last.time
  })
  return wait === undefined ? null : trace.time(wait)
}
