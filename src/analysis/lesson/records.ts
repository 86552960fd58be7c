/** A finished trace, indexed by kind. */

import { cached } from '../../base/cached.ts'
import { countBelow, countWhile } from '../../base/search.ts'
import { kindNumber, type RecordName } from '../../simulation/trace/named-record.ts'
import type { Columns, EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import { type Intervention, interventionIndex } from '../../simulation/trace/run-inputs.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { hostName } from '../wording/names.ts'
import type { LessonRecord, LessonRun } from './description.ts'

export function indexesOf(trace: Trace, type: RecordName): readonly RecordIndex[] {
  return trace.recordsOfKind(kindNumber(type))
}

export interface Injected {
  readonly record: RecordIndex
  /** Its place in the run's list. */
  readonly index: number
  readonly intervention: Intervention
}

/** The interventions that the run has reached, each with its record. `all` begins with the scenario's own. */
export function injectedIn(trace: Trace, all: readonly Intervention[]): Injected[] {
  return indexesOf(trace, 'intervention').flatMap((record) => {
    const index = interventionIndex(trace.localName(trace.entity(record)))
    const intervention = all[index]
    return intervention ? { record, index, intervention } : []
  })
}

export function indexesSince(
  { trace, since = 0 }: LessonRun,
  type: RecordName,
): readonly RecordIndex[] {
  const all = indexesOf(trace, type)
  return all.slice(countWhile(all, (index) => index < since))
}

/** The positions of the records of these kinds, from `first` to `last`. */
export function indexesBetween(
  trace: Trace,
  types: readonly RecordName[],
  first: RecordIndex,
  last: RecordIndex,
): RecordIndex[] {
  const lists = types.map((type) => {
    const all = indexesOf(trace, type)
    return all.slice(countBelow(all, first), countBelow(all, last + 1))
  })
  return lists.sort((a, b) => a.length - b.length).reduce(merge, [])
}

/** Both are in order. */
function merge(one: RecordIndex[], other: RecordIndex[]): RecordIndex[] {
  if (one.length === 0) return other
  const all: RecordIndex[] = []
  let i = 0
  for (const index of other) {
    while (i < one.length && (one[i] as RecordIndex) < index) all.push(one[i++] as RecordIndex)
    all.push(index)
  }
  return all.concat(one.slice(i))
}

function readRecord(trace: Trace, index: RecordIndex): LessonRecord {
  const entity = trace.entity(index)
  const located = { name: trace.localName(entity), host: hostName(trace, entity) }
  return Object.assign(trace.read(index), located)
}

/** Descriptions read the same records again and again, and so does every run that shares their chunk. */
const readIn = cached((_: Columns) => new Map<RecordIndex, LessonRecord>())

function recordsBetween(
  trace: Trace,
  types: readonly RecordName[],
  first: RecordIndex,
  last: RecordIndex,
): LessonRecord[] {
  let chunk: Columns | undefined
  let read: Map<RecordIndex, LessonRecord>
  return indexesBetween(trace, types, first, last).map((index) => {
    if (trace.chunkAt(index) !== chunk) {
      chunk = trace.chunkAt(index)
      read = readIn(chunk)
    }
    if (!read.has(index)) read.set(index, readRecord(trace, index))
    return read.get(index) as LessonRecord
  })
}

/** By their kinds: the records that were last listed for any run that begins with this chunk. */
const listedFrom = cached((_: Columns) => new Map<string, readonly LessonRecord[]>())

/** A continued run takes over the part of an earlier run's list that lies in their common chunks. */
function allRecords(trace: Trace, types: readonly RecordName[]): LessonRecord[] {
  const lists = listedFrom(trace.chunkAt(0))
  const key = types.join()
  const earlier = lists.get(key) ?? []
  const isShared = (record: LessonRecord): boolean =>
    record.index < trace.length && readIn(trace.chunkAt(record.index)).get(record.index) === record
  const shared = earlier.slice(0, countWhile(earlier, isShared))
  const next = (shared.at(-1)?.index ?? -1) + 1
  const all = shared.concat(recordsBetween(trace, types, next, trace.length))
  lists.set(key, all)
  return all.slice()
}

/** The records of these kinds, from `first` to `last`. */
export function recordsOf<K extends RecordName>(
  trace: Trace,
  types: readonly K[],
  first = 0,
  last = trace.length,
): LessonRecord<K>[] {
  const isWhole = first === 0 && 0 < trace.length && trace.length <= last
  const records = isWhole ? allRecords(trace, types) : recordsBetween(trace, types, first, last)
  return records as unknown as LessonRecord<K>[]
}

/**
 * The same records, one at a time. `recordsOf` keeps each one for as long as its run, at several hundred bytes. This keeps
 * none, and so suits the kinds of which a long run has millions, such as collisions.
 */
export function* eachRecordOf<K extends RecordName>(
  trace: Trace,
  types: readonly K[],
  first = 0,
): Generator<LessonRecord<K>> {
  for (const index of indexesBetween(trace, types, first, trace.length))
    yield readRecord(trace, index) as unknown as LessonRecord<K>
}

/** The program of each process. */
export const programsOf = cached(
  (trace: Trace) =>
    new Map(
      indexesOf(trace, 'processCreated').map((i) => [
        trace.entity(i),
        trace.field(i, 'processCreated', 'program'),
      ]),
    ),
)

/** The processes that run any of these programs. */
export function processesOf(trace: Trace, programs: readonly string[]): EntityId[] {
  const all = programsOf(trace)
  return [...all.keys()].filter((process) => programs.includes(all.get(process) as string))
}

const startedIn = cached((trace: Trace) => new Set(programsOf(trace).values()))

/** A description applies to a run that has any of these records or programs. */
export interface Trigger {
  readonly records?: readonly RecordName[]
  readonly programs?: readonly string[]
  /** Its programs count even if a crash keeps them from starting. */
  readonly evenUnstarted?: boolean
  /** Leaves a run to a system that builds on this one. */
  readonly unless?: Trigger
}

export function isTriggered(
  run: LessonRun,
  { records = [], programs = [], evenUnstarted, unless }: Trigger,
): boolean {
  if (unless && isTriggered(run, unless)) return false
  const { trace, setup } = run
  const declared = evenUnstarted ? Object.values(setup.programs ?? {}) : []
  return (
    records.some((type) => indexesOf(trace, type).length > 0) ||
    programs.some(
      (name) => startedIn(trace).has(name) || declared.some(({ program }) => program === name),
    )
  )
}

/** Whether the document starts this process, unlike one that carries out the user's calls. */
export const isDeclared = ({ trace, setup }: LessonRun, process: EntityId): boolean =>
  setup.programs?.[trace.nameOf(process).replace(/#\d+$/, '')] !== undefined

/** A process that carries out the user's calls has the arguments of the one that offers them. */
export const argumentsOf = (
  { trace, setup }: LessonRun,
  process: EntityId,
): Readonly<Record<string, unknown>> =>
  setup.programs?.[trace.nameOf(process).replace(/(-user)?(#\d+)?$/, '')]?.args ?? {}
