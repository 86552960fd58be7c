/**
 * Crash-point enumeration (`cuts` in documents and on the command line). A machine's state is constant between
 * two changes, so one crash point covers each interval. A disk write is also interrupted halfway.
 */
import type { CrashPointPlan, Instant } from '../../../scenario/document/binding/crash-points.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { Touch } from '../../../simulation/trace/touch.ts'

/** A baseline run and its crash points. */
export interface CrashPointRow {
  readonly base: RunInputs
  /** Index of its first crash point across all rows. */
  readonly first: number
  readonly instants: readonly Instant[]
}
/** One row, or one per value of the varied parameter. */
export interface Enumeration {
  readonly plan: CrashPointPlan
  readonly rows: readonly CrashPointRow[]
  /** Total number of crash points. */
  readonly count: number
}
export interface CrashPoint {
  readonly row: CrashPointRow
  readonly instant: Instant
}

export function crashPointOf({ rows }: Enumeration, index: number): CrashPoint {
  const row = rows.findLast(({ first }) => first <= index) as CrashPointRow
  return { row, instant: row.instants[index - row.first] as Instant }
}

export type CrashPointState = string | number | null

/** The outcome of crashing at one point. */
export interface CrashPointOutcome {
  readonly index: number
  /** Value of the outcome's metric. */
  readonly state: CrashPointState
  /** Ids of the violated checks. */
  readonly broken: readonly string[]
  /** Known limits that it reaches; absent if no assumption failed. */
  readonly limits?: readonly string[]
  /** Why there is no outcome: the run did not come to its end. */
  readonly sentence?: string
}

/** Skips instants at which the machine is already down. */
export function crashPointInstants(touches: readonly Touch[]): readonly Instant[] {
  const instants: Instant[] = []
  let i = 0
  while (i < touches.length) {
    const { time } = touches[i] as Touch
    let last = i
    for (; i < touches.length && (touches[i] as Touch).time === time; i++) {
      const touch = touches[i] as Touch
      const before = touches[last] as Touch
      // A crash after the last event of an instant needs no event count.
      if (touch.events > before.events && before.on) add(instants, { time, cut: before.events })
      last = i
    }
    const end = touches[last] as Touch
    if (!end.on) continue
    add(instants, { time })
    const next = touches[i]?.time
    if (end.writing && next !== undefined && next - time > 1)
      add(instants, { time: time + Math.floor((next - time) / 2) })
  }
  return instants
}

function add(instants: Instant[], instant: Instant): void {
  const last = instants[instants.length - 1]
  if (last && last.time === instant.time && last.cut === instant.cut) return
  instants.push(instant)
}

/** A final state and the crash points that lead to it. */
export interface CrashPointColumn {
  readonly state: CrashPointState
  /** Indices of the crash points, ascending. */
  readonly crashPoints: readonly number[]
  /** Number of violating runs by check id. */
  readonly broken: ReadonlyMap<string, number>
  /** Runs in which an assumption failed; absent if none. */
  readonly limited?: number
}

/** Groups outcomes by state, in order of first occurrence. Unfinished runs are skipped. */
export function columnsOf(outcomes: readonly CrashPointOutcome[]): readonly CrashPointColumn[] {
  const columns = new Map<
    CrashPointState,
    { crashPoints: number[]; broken: Map<string, number>; limited?: number }
  >()
  for (const { index, state, broken, limits, sentence } of inOrder(outcomes)) {
    if (sentence !== undefined) continue
    const column = columns.get(state) ?? { crashPoints: [], broken: new Map<string, number>() }
    columns.set(state, column)
    column.crashPoints.push(index)
    if (limits) column.limited = (column.limited ?? 0) + 1
    for (const id of broken) column.broken.set(id, (column.broken.get(id) ?? 0) + 1)
  }
  return [...columns].map(([state, column]) => ({ state, ...column }))
}

const inOrder = (outcomes: readonly CrashPointOutcome[]) =>
  [...outcomes].sort((one, other) => one.index - other.index)

/** Totals that a document can use as metrics. */
export interface CrashPointCounts {
  readonly instants: number
  readonly states: number
  readonly brokenStates: number
  readonly brokenRuns: number
}

export function countsOf(outcomes: readonly CrashPointOutcome[]): CrashPointCounts {
  const columns = columnsOf(outcomes)
  return {
    instants: outcomes.length,
    states: columns.length,
    brokenStates: columns.filter(({ broken }) => broken.size > 0).length,
    brokenRuns: outcomes.filter(({ broken }) => broken.length > 0).length,
  }
}
