/** Finds when a timer last started: when it was set, or when its kernel heard from the peer and restarted it. */
import { Kind } from '../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Trace } from '../simulation/trace/trace.ts'

/** Returns the record that holds the current duration, or NONE before the timer is set. */
export function runsFrom(trace: Trace, timer: EntityId, prefix: number): RecordIndex {
  const begins = (i: RecordIndex) => {
    const kind = trace.kind(i)
    return kind === Kind.timerSet || kind === Kind.heard
  }
  return trace.recordsOf(timer, 0, prefix).findLast(begins) ?? NONE
}
