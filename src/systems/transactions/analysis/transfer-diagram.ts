/** A transfer of several writes in the Lesson view: which of them have reached the disk. */

import type { ByCode, Chip, EntityId, Lesson, LessonRecord, Where } from '../../../analysis/api.ts'
import { firstCutOff, hostName } from '../../../analysis/api.ts'
import { DISK_STATES, Field } from '../../../simulation/trace/fields.ts'
import type { RecordName } from '../../../simulation/trace/named-record.ts'
import { recoveredBars, type ServerEvent } from './recovered-bars.ts'
import {
  addFigures,
  type Contents,
  cellOf,
  ITEMS,
  nameOf,
  type Store,
  sumOf,
  type Value,
  type ValueText,
} from './transfer-figures.ts'
import { describeTransferWork } from './transfer-work.ts'

const ON_DISK = { stageOnly: true, durable: true }
const REQUESTS: ByCode<string> = {
  'begin transaction': 'BEGIN',
  'commit transaction': 'COMMIT',
  'abort transaction': 'ABORT',
}

/** The files that the transfer reads, in the order of ITEMS. */
function filesOf({ packets }: Lesson): number[] {
  return [
    ...new Set(
      packets
        .filter(({ code, program }) => code === 'get number' && program === 'transfer')
        .map(({ value }) => value),
    ),
  ]
}

/** Records what one of a host's stores holds. */
type Hold = (
  index: number,
  where: Where,
  store: Store,
  values: Iterable<readonly [number, Value]>,
) => void

const asNew = (items: Iterable<number>) => [...items].map((item) => [item, 'new'] as const)

const accessOf = ({ trace }: Lesson, close: LessonRecord) => trace.read(close.span, 'diskOpen')

function describeDisk(lesson: Lesson, host: string, files: readonly number[], hold: Hold): void {
  const own = <K extends RecordName>(...types: K[]) =>
    lesson.records(...types).filter((record) => record.host === host)
  const accesses = own('diskOpen')
  const boots = own('reboot', 'mounted')

  // A file's data block is read right after its inode, which is block 1 + file.
  const blocks = files.map(
    (file) =>
      accesses.find(
        ({ block, access }, i) =>
          access === 'read' && accesses[i - 1]?.block === file + 1 && block > file + 2,
      )?.block,
  )
  const disk = files.map((): Value => 'old')
  const hashes = new Map<number, number>()
  const dirty = new Set<number>()
  hold(0, host, 'Disk', disk.entries())
  for (const record of own(
    'diskClose',
    'blockTorn',
    'blockDecayed',
    'diskLost',
    'diskReplaced',
    'blockDirty',
    'blockClean',
    'crash',
  )) {
    const { type } = record
    const block =
      type === 'diskClose' ? accessOf(lesson, record).block : 'block' in record ? record.block : -1
    const item = blocks.indexOf(block)
    if (type === 'crash') {
      if (dirty.size > 0) hold(record.index, host, 'Cache', [])
      dirty.clear()
    } else if (type === 'diskLost' || type === 'diskReplaced') disk.fill('lost')
    else if (item < 0) continue
    else if (type === 'blockDirty' || type === 'blockClean') {
      dirty[type === 'blockDirty' ? 'add' : 'delete'](item)
      hold(record.index, host, 'Cache', asNew(dirty))
    } else if (type !== 'diskClose') disk[item] = 'corrupt'
    else if (record.outcome === 'done' || record.outcome === 'powerLost') {
      if (!hashes.has(item)) hashes.set(item, record.hash)
      if (accessOf(lesson, record).access === 'read' || record.hash === hashes.get(item)) continue
      disk[item] = 'new'
      const isRedo = boots.findLast(({ index }) => index < record.index)?.type === 'reboot'
      lesson.mark(record, host, isRedo ? `redo ${ITEMS[item]}` : `${ITEMS[item]} on disk`)
    }
    hold(record.index, host, 'Disk', disk.entries())
  }
}

/** The server reports a commit shortly after its journal write. If a crash comes in between, the write itself is the commit. */
function commitsOf(lesson: Lesson): readonly LessonRecord[] {
  const reported = lesson.records('intentionsKept')
  const request = lesson.packets
    .flatMap(({ code, arrivals }) => (code === 'commit transaction' ? arrivals : []))
    .find(({ lost }) => !lost)
  if (reported.length > 0 || !request) return reported
  const own = lesson
    .records('diskClose', 'mounted', 'reboot')
    .filter(({ host }) => host === hostName(lesson.trace, request.to))
  const boot = own.findLast(({ type, index }) => type !== 'diskClose' && index < request.at)
  const write = own.find(
    (each) =>
      each.index > request.at &&
      (each.type !== 'diskClose' || accessOf(lesson, each).access === 'write'),
  )
  if (boot?.type !== 'mounted' || write?.type !== 'diskClose') return []
  // The journal is one sector, which this disk finishes even without power.
  const state = DISK_STATES[lesson.trace.value(write.entity, Field.diskState, write.index) ?? 0]
  const isFinished = write.outcome === 'powerLost' && state === 'transferring'
  return write.outcome === 'done' || isFinished ? [write] : []
}

/** What the server does to its transactions, apart from writing and erasing its journal. */
function serverEvents(lesson: Lesson): ServerEvent[] {
  const recovering = new Set<string>()
  return lesson
    .records('change:text', 'reboot', 'diskOpen', 'mounted', 'diskLost')
    .flatMap((record): ServerEvent | [] => {
      const { type, index, host } = record
      if (type === 'reboot') recovering.add(host)
      if (type === 'diskLost') return { type: 'stop', index, host }
      if (type === 'mounted' && recovering.delete(host)) return { type: 'applied', index, host }
      if (type === 'diskOpen' && record.access === 'write' && recovering.has(host))
        return { type: 'redo', index, host }
      if (type !== 'change:text' || record.name !== 'transaction') return []
      const [, number, change] = /^(\d+) (has begun|is aborted)$/.exec(record.after) ?? []
      return number
        ? {
            type: change === 'has begun' ? 'begin' : 'abort',
            index,
            host,
            transaction: `T${number}`,
          }
        : []
    })
}

function describeJournal(lesson: Lesson, files: readonly number[], hold: Hold): void {
  const events: ServerEvent[] = []
  lesson.bars(() => recoveredBars(lesson, [...events, ...serverEvents(lesson)]))
  for (const record of commitsOf(lesson)) {
    const { host, index } = record
    const transaction = 'transaction' in record ? `T${record.transaction}` : undefined
    events.push(
      { type: 'commit', index, host, transaction },
      { type: 'apply', index, host, transaction },
    )
    lesson.mark(record, host, 'journal on disk', 'strong')
    hold(record.index, host, 'Journal', asNew(files.keys()))
    const journal = lesson
      .records('diskOpen')
      .findLast((each) => each.host === host && each.index < record.index)?.block
    const erased = lesson
      .records('diskClose')
      .find(
        (each) =>
          each.host === host &&
          each.index > record.index &&
          each.outcome === 'done' &&
          accessOf(lesson, each).block === journal &&
          accessOf(lesson, each).access === 'write',
      )
    if (erased) {
      hold(erased.index, host, 'Journal', [])
      events.push({ type: 'applied', index: erased.index, host })
    }
    const failure = lesson
      .records('diskLost')
      .find((each) => each.host === host && each.index > record.index)
    if (failure && !(erased && erased.index < failure.index))
      hold(
        failure.index,
        host,
        'Journal',
        files.map((_, item) => [item, 'lost']),
      )
  }
}

/** A transaction's writes wait in memory until they are in the journal. */
function describeBuffer(lesson: Lesson, files: readonly number[], hold: Hold): void {
  const buffers = new Map<EntityId, Set<number>>()
  for (const { code, text, from, arrivals } of lesson.packets) {
    const arrival = arrivals.find(({ lost }) => !lost)
    if (code === 'begin transaction') buffers.set(from, new Set())
    const buffer = buffers.get(from)
    if (!arrival || !buffer) continue
    const item = files.indexOf(Number.parseInt(text, 10))
    if (code === 'abort transaction') hold(arrival.at, arrival.to, 'Memory', [])
    if (code !== 'put number' || buffer.has(item)) continue
    hold(arrival.at, arrival.to, 'Memory', asNew(buffer.add(item)))
  }
  const servers = new Set(lesson.records('mounted').map(({ host }) => host))
  for (const { index, host } of lesson.records('intentionsKept', 'crash'))
    if (buffers.size > 0 && servers.has(host)) hold(index, host, 'Memory', [])
}

/** The journal is written at once, so the stage draws it as one cell. That has room for three values. */
function asSector(values: readonly Exclude<Chip, string>[]): Chip[] {
  const texts = values.map(({ text }) => text)
  const text =
    texts.length > 3
      ? `${texts.slice(0, 2).join(', ')} and ${texts.length - 2} more`
      : texts.join(', ')
  return values.slice(0, 1).map((first) => ({ ...first, text }))
}

function describeStores(lesson: Lesson, files: readonly number[]): void {
  const numbers = { old: lesson.records('workBefore'), new: lesson.records('workPlanned') }
  const text: ValueText = (item, value) =>
    value === 'old' || value === 'new' ? `${numbers[value][item]?.value ?? '?'}` : value
  const changes: Contents[] = []
  const hold: Hold = (index, where, store, entries) => {
    const values = new Map(entries)
    changes.push({ index, store, values })
    const chips = [...values].map(([item, value]) =>
      cellOf(`${nameOf(item)} = ${text(item, value)}`, value, store),
    )
    lesson.row(index, where, store, chips, { durable: store === 'Disk' || store === 'Journal' })
    if (store === 'Disk') lesson.row(index, where, 'Sum', [sumOf(values, text)], ON_DISK)
    else if (store === 'Journal') lesson.row(index, where, store, asSector(chips), ON_DISK)
    else lesson.row(index, where, 'In memory', chips, { stageOnly: true })
  }
  for (const host of new Set(lesson.records('mounted').map(({ host }) => host))) {
    lesson.row(0, host, 'In memory', [], { stageOnly: true })
    describeDisk(lesson, host, files, hold)
  }
  const begin = lesson.packets.find(({ code }) => code === 'begin transaction')
  for (const { to } of begin?.arrivals ?? []) lesson.row(0, to, 'Journal', [], ON_DISK)
  describeJournal(lesson, files, hold)
  describeBuffer(lesson, files, hold)
  addFigures(lesson, changes, text)
  lesson.work((work) => describeTransferWork(lesson, work, changes))
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'states')
  const files = filesOf(lesson)
  for (const process of lesson.processes('transfer')) lesson.role(process, 'client')
  const stopped = firstCutOff(
    lesson,
    ({ type, code }) => type === 'GETPID' || code === 'get number',
  )
  lesson.nameMessages(({ type, code, request, text, sent }) => {
    if (sent === stopped) return type === 'GETPID' ? 'FIND SERVER' : 'READ'
    if (type.startsWith('GETPID') || request === 'get number') return null
    if (code !== 'put number') return REQUESTS[code]
    return ITEMS[files.indexOf(Number.parseInt(text, 10))]?.toUpperCase()
  })
  describeStores(lesson, files)
  let found: string[] = []
  for (const record of lesson.records('workEnded', 'mounted', 'numberFound', 'audited')) {
    const { type, host } = record
    if (type === 'workEnded') {
      const hasFailed = record.outcome === 'interrupted'
      lesson.row(record, host, 'Outcome', [hasFailed ? 'unknown' : record.outcome])
      if (hasFailed) lesson.mark(record, host, 'call fails', 'loss')
    } else if (type === 'mounted' && record.isRecovery)
      lesson.mark(record, host, 'recovered', 'strong')
    else if (type === 'numberFound' && record.item < 2)
      found.push(`${'XY'[record.item]} = ${record.value}`)
    else if (type === 'audited') {
      if (record.items === 0) lesson.mark(record, host, 'audit fails', 'loss')
      else lesson.mark(record, host, 'audit')
      lesson.row(
        record,
        host,
        'Audit',
        record.items === 0 ? [{ text: 'unreadable', tone: 'loss' }] : found,
      )
      found = []
    }
  }
}
