/** A pipe buffers a stream between two stages. The writer blocks while it is full, the reader while it is empty. */
import { Kind } from '../../trace/kinds.ts'
import { type EntityId, NONE } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import type { StageIndex } from './stage-index.ts'

export interface StagePipe {
  readonly used: number
  /** The capacity, in records. */
  readonly total: number
}

/** Returns null if the process is not a pipe. A dead pipe is empty. */
export function pipeAt(
  trace: Trace,
  index: StageIndex,
  process: EntityId,
  prefix: number,
  lives: boolean,
): StagePipe | null {
  const last = index.lastLevel(process, prefix)
  if (last === NONE) return null
  if (trace.kind(last) === Kind.pipeLevel)
    return {
      used: lives ? trace.field(last, 'pipeLevel', 'items') : 0,
      total: trace.field(last, 'pipeLevel', 'capacity'),
    }
  // The pipe has had no input yet. Its capacity is constant, so a later record can supply it.
  const first = trace.recordsOf(process).find((record) => trace.kind(record) === Kind.pipeLevel)
  return first === undefined
    ? null
    : { used: 0, total: trace.field(first, 'pipeLevel', 'capacity') }
}
