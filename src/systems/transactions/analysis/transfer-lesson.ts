/** A transfer of several writes in the Lesson view: which of them have reached the disk. */

import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import type { Chip, Tone } from '../../../analysis/lesson/figure.ts'
import type { RecordName } from '../../../trace/named-record.ts'
import type { EntityId } from '../../../trace/record.ts'

/** The model calls the third item `log`, which a student would confuse with the journal. */
const ITEMS = ['debit', 'credit', 'history', 'receipt', 'index', 'counter']
const REQUESTS: Readonly<Record<string, string>> = {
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

const chip = (item: number, value: number | string | undefined, tone: Tone): Chip => ({
  text: `${['X', 'Y'][item] ?? ITEMS[item]} = ${value ?? '?'}`,
  tone,
})

const accessOf = ({ trace }: Lesson, close: LessonRecord) => trace.read(close.span, 'diskOpen')

function describeDisk(lesson: Lesson, host: string, files: readonly number[]): void {
  const own = <K extends RecordName>(...types: K[]) =>
    lesson.records(...types).filter((record) => record.host === host)
  const accesses = own('diskOpen')

  // A file's data block is read right after its inode, which is block 1 + file.
  const blocks = files.map(
    (file) =>
      accesses.find(
        ({ block, access }, i) =>
          access === 'read' && accesses[i - 1]?.block === file + 1 && block > file + 2,
      )?.block,
  )
  const [before, planned] = [lesson.records('workBefore'), lesson.records('workPlanned')]
  const disk = files.map((_, item) => chip(item, before[item]?.value, 'plain'))
  const hashes = new Map<number, number>()
  const dirty = new Set<number>()
  lesson.row(0, host, 'Disk', disk, { durable: true })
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
    if (type === 'crash') dirty.clear()
    else if (type === 'diskLost' || type === 'diskReplaced')
      disk.fill({ text: 'lost', tone: 'loss' })
    else if (item < 0) continue
    else if (type === 'blockDirty' || type === 'blockClean') {
      dirty[type === 'blockDirty' ? 'add' : 'delete'](item)
      lesson.row(
        record,
        host,
        'Cache',
        [...dirty].map((each) => chip(each, planned[each]?.value, 'pending')),
      )
    } else if (type !== 'diskClose') disk[item] = chip(item, 'corrupt', 'loss')
    else if (record.outcome === 'done' || record.outcome === 'powerLost') {
      if (!hashes.has(item)) hashes.set(item, record.hash)
      if (accessOf(lesson, record).access === 'read' || record.hash === hashes.get(item)) continue
      disk[item] = chip(item, planned[item]?.value, 'strong')
      lesson.mark(record, host, `${ITEMS[item]} on disk`)
    }
    lesson.row(record, host, 'Disk', disk, { durable: true })
  }
}

function describeJournal(lesson: Lesson, files: readonly number[]): void {
  const planned = lesson.records('workPlanned')
  for (const record of lesson.records('intentionsKept')) {
    const { host } = record
    lesson.mark(record, host, 'journal on disk', 'strong')
    lesson.row(
      record,
      host,
      'Journal',
      files.map((_, item) => chip(item, planned[item]?.value, 'plain')),
      { durable: true },
    )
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
    if (erased) lesson.row(erased, host, 'Journal', [], { durable: true })
  }
}

/** A transaction's writes wait in memory until they are in the journal. */
function describeBuffer(lesson: Lesson, files: readonly number[]): void {
  const planned = lesson.records('workPlanned')
  const buffers = new Map<EntityId, Map<number, Chip>>()
  for (const { code, text, from, arrivals } of lesson.packets) {
    const arrival = arrivals.find(({ lost }) => !lost)
    if (code === 'begin transaction') buffers.set(from, new Map())
    const buffer = buffers.get(from)
    if (!arrival || !buffer) continue
    const item = files.indexOf(Number.parseInt(text, 10))
    if (code === 'abort transaction') lesson.row(arrival.at, arrival.to, 'Memory', [])
    if (code !== 'put number' || buffer.has(item)) continue
    buffer.set(item, chip(item, planned[item]?.value, 'pending'))
    lesson.row(arrival.at, arrival.to, 'Memory', [...buffer.values()])
  }
  for (const record of lesson.records('intentionsKept'))
    lesson.row(record, record.host, 'Memory', [])
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'states')
  const files = filesOf(lesson)
  for (const process of lesson.processes('transfer')) lesson.role(process, 'client')
  lesson.nameMessages(({ type, code, request, text }) => {
    if (type.startsWith('GETPID') || request === 'get number') return null
    if (code !== 'put number') return REQUESTS[code]
    return ITEMS[files.indexOf(Number.parseInt(text, 10))]?.toUpperCase()
  })
  for (const host of new Set(lesson.records('mounted').map(({ host }) => host)))
    describeDisk(lesson, host, files)
  describeJournal(lesson, files)
  describeBuffer(lesson, files)
  let found: string[] = []
  for (const record of lesson.records('workEnded', 'mounted', 'numberFound', 'audited')) {
    const { type, host } = record
    if (type === 'workEnded')
      lesson.row(record, host, 'Outcome', [
        record.outcome === 'interrupted' ? 'unknown' : record.outcome,
      ])
    else if (type === 'mounted' && record.isRecovery)
      lesson.mark(record, host, 'recovered', 'strong')
    else if (type === 'numberFound' && record.item < 2)
      found.push(`${'XY'[record.item]} = ${record.value}`)
    else if (type === 'audited') {
      lesson.mark(record, host, 'audit')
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
