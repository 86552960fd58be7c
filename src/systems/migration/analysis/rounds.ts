/** A migration's rounds and remaining pages at a cursor. */

import { count, grouped, length } from '../../../analysis/numbers.ts'
import { EntityType } from '../../../trace/entities.ts'
import { kindNumber, type RecordOf } from '../../../trace/named-record.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../trace/record.ts'
import type { RunSetup } from '../../../trace/setup.ts'
import type { Trace } from '../../../trace/trace.ts'
import type { MigrationEnd } from '../records.ts'

const PAGE_BYTES = 1024

export interface Round {
  /** From 1; 0 while it is frozen. */
  readonly number: number
  readonly pages: number
  readonly record: RecordIndex
  readonly from: number
  /** null while it is under way. */
  readonly until: number | null
  /** Pages dirtied during the round. */
  readonly written: number
}

export interface Moving {
  readonly from: number
  readonly pages: number
  readonly rounds: readonly Round[]
  /** Pages left to copy over time. */
  readonly curve: readonly (readonly [time: number, pages: number])[]
  readonly frozen: number | null
  readonly thawed: number | null
  /** The source is in doubt. */
  readonly doubtful: boolean
  /** `died` if the source crashed; null while the migration is under way. */
  readonly end: keyof typeof MigrationEnd | 'died' | null
}

/** Decided from the setup, before any migration starts. */
export function hasMovers(setup: RunSetup): boolean {
  return setup.hosts.some(({ processes }) => processes.includes('mover'))
}

interface Making {
  moving: { -readonly [Key in keyof Moving]: Moving[Key] } & {
    rounds: { -readonly [Key in keyof Round]: Round[Key] }[]
    curve: (readonly [number, number])[]
  }
  mover: EntityId
  taker: EntityId
  toCopy: number
  written: number
}

const MIGRATION_RECORDS = [
  'migrationBegun',
  'roundBegun',
  'roundEnded',
  'moveClose',
  'guestFrozen',
  'guestThawed',
  'moveInDoubt',
  'migrationEnded',
  'crash',
  'change:pagesWritten',
] as const
type MigrationRecord = RecordOf<(typeof MIGRATION_RECORDS)[number]>
const KINDS: ReadonlySet<number> = new Set(MIGRATION_RECORDS.map((name) => kindNumber(name)))

/** The last move that has begun before the cursor; null before any has. */
export function movingAt(trace: Trace, prefix: number): Moving | null {
  let making: Making | null = null
  for (let i = 0; i < prefix; i++) {
    if (!KINDS.has(trace.kind(i))) continue
    const record = trace.read(i, MIGRATION_RECORDS)
    if (record.type === 'migrationBegun') making = begun(record)
    else if (making && making.moving.end === null && concerns(trace, i, making))
      take(trace, record, making)
  }
  return making?.moving ?? null
}

/** Leaves out the records of migrations between other hosts. */
function concerns(trace: Trace, record: RecordIndex, { mover, taker }: Making): boolean {
  const host = trace.within(trace.entity(record), EntityType.host)
  return host === trace.parentOf(mover) || host === trace.parentOf(taker)
}

function begun({ time: from, entity, destination, pages }: RecordOf<'migrationBegun'>): Making {
  const nothing = { frozen: null, thawed: null, doubtful: false, end: null }
  return {
    moving: { from, pages, rounds: [], curve: [[from, pages]], ...nothing },
    mover: entity,
    taker: destination,
    toCopy: 0,
    written: pages,
  }
}

function take(trace: Trace, record: MigrationRecord, making: Making): void {
  const { moving, mover } = making
  const { type, time, index } = record
  if (type === 'guestFrozen') moving.frozen = time
  else if (type === 'guestThawed') moving.thawed = time
  else if (type === 'moveInDoubt') moving.doubtful = true
  else if (type === 'migrationEnded') moving.end = record.outcome
  else if (type === 'crash') {
    if (record.entity === trace.parentOf(mover)) moving.end = 'died'
    return
  } else if (type === 'roundBegun') {
    const { round, pages } = record
    making.toCopy = pages
    moving.rounds.push({ number: round, pages, record: index, from: time, until: null, written: 0 })
  } else if (type === 'roundEnded') {
    const last = moving.rounds.at(-1)
    if (last) Object.assign(last, { until: time, written: record.pages })
    making.toCopy = 0
  } else if (type === 'moveClose') {
    if (record.result !== 'done' || asks(trace, index) !== mover) return
    making.toCopy = Math.max(0, making.toCopy - Math.round(record.bytes / PAGE_BYTES))
  } else if (type === 'change:pagesWritten') {
    // The dirty pages become the next round.
    if (record.after === 0) making.toCopy += record.before
    making.written = record.after
  }
  // A page dirtied before it is copied counts twice, hence the cap.
  moving.curve.push([time, Math.min(moving.pages, making.toCopy + making.written)])
}

/** Who moves the bytes: the process that served the Send which granted them. */
function asks(trace: Trace, record: RecordIndex): EntityId {
  const exchange = trace.parentOf(trace.entity(record))
  for (const each of trace.recordsOf(exchange, 0, record))
    if (trace.kind(each) === kindNumber('received'))
      return trace.field(each, 'received', 'receiver')
  return NONE
}

const ENDS = {
  moved: 'It has moved.',
  stayed: 'It stays where it was.',
  lost: 'It was discarded: it may have run at the destination.',
}

export function migrationText(moving: Moving): string {
  const { frozen, thawed, end } = moving
  if (end === null) return `${leftWords(moving)} ${whereWords(moving)}`
  if (end === 'died')
    return thawed === null
      ? 'The source crashed, and the program is lost.'
      : 'The program runs at the destination. The source has crashed.'
  const still =
    frozen !== null && thawed !== null ? ` It was frozen for ${length(thawed - frozen)}.` : ''
  return `${ENDS[end]}${still}`
}

export function progressText(moving: Moving): string {
  const { end, pages } = moving
  const goesOver = end === null || end === 'moved'
  return goesOver ? `${grouped(pagesLeft(moving))} of ${grouped(pages)} left` : 'aborted'
}

function pagesLeft({ curve }: Moving): number {
  return curve.at(-1)?.[1] ?? 0
}

function leftWords(moving: Moving): string {
  const left = pagesLeft(moving)
  if (left === 0) return 'The destination has every page.'
  const last = moving.rounds.at(-1)
  const behind = last?.number === 0 && last.until !== null
  return `${behind ? 'Omitted from the environment' : 'Still to be copied'}: ${count(left, 'page')}.`
}

function whereWords(moving: Moving): string {
  const { frozen, thawed, doubtful } = moving
  if (frozen === null) return 'The program runs on meanwhile.'
  if (doubtful)
    return 'The source is in doubt: its copy stays frozen until the destination replies.'
  if (thawed !== null) return 'The program runs at the destination.'
  return pagesLeft(moving) > 0
    ? 'The program is frozen.'
    : 'The program stays frozen until its kernel state is transferred.'
}

export function roundWords(
  { number, pages, from, until, written }: Round,
  { end }: Moving,
): readonly string[] {
  const name = number === 0 ? 'frozen' : `${number}`
  return [
    name,
    grouped(pages),
    until !== null ? length(until - from) : end === null ? 'now' : 'aborted',
    until === null ? '' : grouped(written),
  ]
}
