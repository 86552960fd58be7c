/** What a check knows besides its records. It lies beside the trace, because links count the records of an instant. */
import type { KnownLimit } from './fold.ts'
import type { RecordIndex } from './record.ts'

/** A protocol's goal that is met only because `states()` leaves out crashed nodes. */
export interface LeftOut {
  /** The node and its class, if none of that class is left, so that the goal has nothing to be true of. */
  readonly last?: { readonly node: string; readonly kind: string }
}

export interface CheckNotes {
  /** The records after which a liveness goal is met and unmet in turn, or after which a violation of safety ends and returns. */
  readonly turns: RecordIndex[]
  /** For a violation that was found only later, the record that had made it true. */
  readonly since: Map<RecordIndex, RecordIndex>
  /** What a protocol's invariant has returned at its first violation, if that has no words of its own. */
  bareResult?: 'False' | 'None' | undefined
  leftOut?: LeftOut | undefined
  /** For an `added` check, the record that first exercised it. */
  exercisedBy?: RecordIndex | undefined
  /** Why the end of the run has given no verdict. */
  notJudged?: KnownLimit | undefined
}
