/** The writes on which an event of a Python protocol depends. */
import type { Write } from '../../simulation/trace/dependencies.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { LessonRun } from '../lesson/description.ts'

export type { Write }

/**
 * The writes that were read by the handler that emitted `record` (or, for a violation record, by the invariant), most
 * telling first. Empty for runs without a protocol.
 *
 * For a message, a mark or the `record` of a write, these are only the reads that led to it. Any other record of the
 * handler gives the reads that led to any of its effects.
 */
export function writesReadAt(run: LessonRun, record: RecordIndex): readonly Write[] {
  return (
    run.trace.notes?.dependencies?.reads.get(record)?.filter((write) => write.record !== record) ??
    []
  )
}
