/** The violation or error in which a protocol's run ends. */
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { firstFailure, type InvariantStatus } from '../invariants.ts'
import { indexesOf } from '../lesson/records.ts'

export interface RunFailure {
  /** The first invariant that is violated before any error. */
  readonly violation: InvariantStatus | null
  /** The record of that violation or of the author's error; NONE if the run has neither. */
  readonly record: RecordIndex
}

export function failureOf(run: { readonly trace: Trace; readonly setup: RunSetup }): RunFailure {
  const error = indexesOf(run.trace, 'protocolFailed')[0] ?? NONE
  const violation = firstFailure(run, Math.min(error, run.trace.length)) ?? null
  return { violation, record: violation?.record ?? error }
}
