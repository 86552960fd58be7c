/** By default the kernel does not preempt a Compute, so programs share a processor by computing in short turns. */
import type { Step } from '../../engine/program.ts'
import { Compute } from './system-calls.ts'

/** The length of a turn (a design choice). */
export const TURN_NS = 10_000_000
/** A longer turn for jobs that take many seconds, to produce fewer records (a design choice). */
export const LONG_TURN_NS = 100_000_000

/** Computes for `nanos` in total, in turns of `turnNs`. */
export function* computeInTurns(nanos: number, turnNs: number = TURN_NS): Step<void> {
  for (let left = nanos; left > 0; left -= turnNs) yield* Compute(Math.min(left, turnNs))
}
