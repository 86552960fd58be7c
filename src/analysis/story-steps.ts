/** Where the steps of a story are in this run. */
import type { Cursor } from '../trace/cursor.ts'
import type { RecordPredicate } from '../trace/predicate.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import type { Trace } from '../trace/trace.ts'
import { RecordSearch } from './matching.ts'
import { BEGIN, compareCursors } from './steps.ts'

export interface StepPlace {
  readonly at: { readonly ms: number } | RecordPredicate
}

/** A beat's cursor, or null when it does not occur in this run (or not yet in what has arrived of it). */
export function stepCursors(
  trace: Trace,
  storySteps: readonly StepPlace[],
): readonly (Cursor | null)[] {
  const search = new StepSearch(trace, storySteps)
  search.look(Number.POSITIVE_INFINITY)
  return search.cursors
}

/** Looks for the steps of a story, as much at a time as there is time for. */
export class StepSearch {
  /** There when all has been looked at. */
  cursors: readonly (Cursor | null)[] = []
  private readonly trace: Trace
  private readonly storySteps: readonly StepPlace[]
  private readonly records: RecordIndex[] = []
  private search: RecordSearch | null = null

  constructor(trace: Trace, storySteps: readonly StepPlace[]) {
    this.trace = trace
    this.storySteps = storySteps
  }

  /** Looks at so many records of the trace; says whether there is more to look for. */
  look(records: number): boolean {
    for (;;) {
      const step = this.storySteps[this.records.length]
      if (!step) break
      if ('ms' in step.at) {
        this.records.push(NONE)
        continue
      }
      this.search ??= new RecordSearch(this.trace, step.at)
      if (this.search.look(records)) return true
      this.records.push(this.search.found)
      this.search = null
    }
    this.cursors = this.storySteps.map(({ at }, i) => this.cursorOf(at, i))
    return false
  }

  private cursorOf(at: StepPlace['at'], i: number): Cursor | null {
    const { trace, records } = this
    if ('ms' in at) {
      const time = Math.round(at.ms * 1e6)
      if (trace.isWhole && time > trace.simulatedNs) return null
      return time === 0 && i === 0 ? BEGIN : { time, ordinal: -1 }
    }
    const record = records[i] as RecordIndex
    return record === NONE ? null : trace.cursorAfter(lastEffect(trace, record, records))
  }
}

/**
 * The last of what a record brings about at its own instant: a crash is seen when the power is gone. What another
 * step is about is that beat's, or the two would be one place and the first never told.
 */
function lastEffect(trace: Trace, record: RecordIndex, told: readonly RecordIndex[]): RecordIndex {
  const brought = new Set([record])
  let last = record
  for (let i = record + 1; i < trace.length && trace.time(i) === trace.time(record); i++) {
    if (told.includes(i)) break
    if (!brought.has(trace.cause(i))) continue
    brought.add(i)
    last = i
  }
  return last
}

/**
 * The step that a cursor is in: the one that has begun last; before any has, the first. A changed run may bring them in
 * another order than the story tells them.
 */
export function storyStepAt(cursors: readonly (Cursor | null)[], cursor: Cursor): number {
  const begun = nearest(cursors, -1, (begin) => compareCursors(begin, cursor) <= 0)
  if (begun !== null || !cursors[0]) return begun ?? 0
  return nearest(cursors, 1, () => true) ?? 0
}

/** Of the steps wanted the earliest, or the latest where one looks back; of several at one place the last told. */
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
