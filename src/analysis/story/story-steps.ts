/** Locates the steps of a story in a run. */
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { findRecord, RecordSearch } from '../../simulation/trace/matching.ts'
import type { RecordPredicate } from '../../simulation/trace/predicate.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { BEGIN, compareCursors } from '../cursors.ts'

export interface StepPlace {
  /** Null for a step that stands over another run. */
  readonly at: { readonly ms: number } | RecordPredicate | null
  /** If the run ends before its time, it shows the end and is not left out. */
  readonly isKept?: boolean
  /** If the run lacks its instant, it shows the start and is not left out. */
  readonly orAtStart?: boolean | undefined
}

/** The cursor just before the first event of a range. */
export function rangeStart(trace: Trace, from: StepPlace['at'] | undefined): Cursor | null {
  if (!from) return null
  if ('ms' in from) return { time: Math.round(from.ms * 1e6), ordinal: 0 }
  const record = findRecord(trace, from)
  if (record === NONE) return null
  const { time, ordinal } = trace.cursorAfter(record)
  return { time, ordinal: ordinal - 1 }
}

/** Returns each step's cursor, or null for a step that does not occur in the trace received so far. */
export function stepCursors(
  trace: Trace,
  storySteps: readonly StepPlace[],
): readonly (Cursor | null)[] {
  const search = new StepSearch(trace, storySteps)
  search.look(Number.POSITIVE_INFINITY)
  return search.cursors
}

/** An incremental search for a story's steps, so that callers can limit the work done at a time. */
export class StepSearch {
  /** Empty until the search has finished. */
  cursors: readonly (Cursor | null)[] = []
  private readonly trace: Trace
  private readonly storySteps: readonly StepPlace[]
  private readonly records: RecordIndex[] = []
  private search: RecordSearch | null = null

  constructor(trace: Trace, storySteps: readonly StepPlace[]) {
    this.trace = trace
    this.storySteps = storySteps
  }

  /** Examines up to `records` records per step and returns whether the search must continue. */
  look(records: number): boolean {
    for (;;) {
      const step = this.storySteps[this.records.length]
      if (!step) break
      if (!step.at || 'ms' in step.at) {
        this.records.push(NONE)
        continue
      }
      this.search ??= new RecordSearch(this.trace, step.at)
      if (this.search.look(records)) return true
      this.records.push(this.search.found)
      this.search = null
    }
    this.cursors = this.storySteps.map(
      (step, i) => this.cursorOf(step, i) ?? (step.orAtStart && this.trace.isWhole ? BEGIN : null),
    )
    return false
  }

  private cursorOf({ at, isKept }: StepPlace, i: number): Cursor | null {
    const { trace, records } = this
    if (at && 'ms' in at) {
      const time = Math.round(at.ms * 1e6)
      if (trace.isWhole && time > trace.simulatedNs)
        return isKept ? { time: trace.simulatedNs, ordinal: -1 } : null
      return time === 0 && i === 0 ? BEGIN : { time, ordinal: -1 }
    }
    const record = records[i] as RecordIndex
    if (record === NONE) return null
    return trace.cursorAfter(effectsOf(trace, record, records).at(-1) ?? record)
  }
}

/**
 * Returns a record's effects at the same instant, so that a crash is shown with the power already off. It stops
 * before another step's record, or the two steps would share a cursor and the first would never be shown.
 */
export function effectsOf(
  trace: Trace,
  record: RecordIndex,
  told: readonly RecordIndex[] = [],
): RecordIndex[] {
  const brought = new Set([record])
  // A protocol's handler is atomic, so a step never shows half of one.
  const cause = trace.cause(record)
  if (cause !== NONE && trace.kind(cause) === Kind.handlerRan) brought.add(cause)
  const effects: RecordIndex[] = []
  for (let i = record + 1; i < trace.length && trace.time(i) === trace.time(record); i++) {
    if (told.includes(i)) break
    if (!brought.has(trace.cause(i))) continue
    brought.add(i)
    effects.push(i)
  }
  return effects
}

/**
 * Returns the step that began most recently at the cursor, or the first step if none has begun. In a modified run, the
 * steps may occur in a different order than in the story.
 */
export function storyStepAt(
  cursors: readonly (Cursor | null)[],
  cursor: Cursor,
  isAnyFirst = false,
): number {
  const begun = nearest(cursors, -1, (begin) => compareCursors(begin, cursor) <= 0)
  if (begun !== null || !(cursors[0] || isAnyFirst)) return begun ?? 0
  return nearest(cursors, 1, () => true) ?? 0
}

/** Returns the earliest wanted step, or the latest if `direction` is -1. Ties go to the later step in the story. */
function nearest(
  cursors: readonly (Cursor | null)[],
  direction: 1 | -1,
  wanted: (begin: Cursor) => boolean,
): number | null {
  let found: number | null = null
  cursors.forEach((begin, i) => {
    if (!begin || !wanted(begin)) return
    const best = found === null ? null : cursors[found]
    if (!best || compareCursors(begin, best) * direction <= 0) found = i
  })
  return found
}
