/** What the figure of one run of a scenario is of. The author's text chooses it, and the run supplies the facts. */

import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import type { Item } from './model.ts'

export interface Outcome {
  /** Whole sentences. */
  readonly text: string
  /** An invariant is violated, or a result is wrong. An operation that merely fails or waits is no harm. */
  readonly isHarm: boolean
}

/** Where a result is wrong, or an invariant is violated. */
export interface HarmMark {
  readonly at: RecordIndex
  readonly host: EntityId
  /** It is empty if the system marks the harm itself. */
  readonly label: string
}

/** A message that a fault keeps back. */
export interface LateCopy {
  readonly at: RecordIndex
  /** The receiver from which it is kept, unless it is kept from all. */
  readonly host: EntityId | undefined
  /** `held` or `delayed`. */
  readonly word: string
}

export interface FigurePlan {
  /** The first instant that is drawn. */
  readonly fromNs: number
  /** The instant of the final picture. */
  readonly endNs: number
  /** The text has a `setup` line. */
  readonly hasSetup: boolean
  /** The values in which compared runs differ. It is empty for a single run. */
  readonly heading: string
  /** The machines without a lane. */
  readonly omittedHosts: readonly EntityId[]
  /** The first records of the messages that a fault strikes or whose arrival does harm, and the routine ones that a line waits for. Nothing hides or folds them. */
  readonly struck: readonly RecordIndex[]
  readonly late: readonly LateCopy[]
  readonly marks: readonly HarmMark[]
  /** The sentence that says what is omitted. It may be empty. */
  readonly note: string
  /** The sentence that names the lines which do not occur in this run. It may be empty. */
  readonly absences: string
  /** The entries of the `hide` lines for which something is left out. */
  readonly obeyed: ReadonlySet<string>
  /** The sentence that quotes the lines with faults so far, since no picture has a sign for each. It is empty on the page, where the text stands beside the figure. */
  faultLinesAt(ns: number): string
  /** False for a message that is hidden or periodic. */
  draws(item: Item): boolean
  /** Undefined until there is harm, or the final picture is reached and there is something to say of it. */
  outcomeAt(cursor: Cursor): Outcome | undefined
}
