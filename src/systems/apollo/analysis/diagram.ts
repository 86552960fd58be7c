import type { ByCode } from '../../../analysis/api.ts'
import { hostName, type Lesson } from '../../../analysis/api.ts'
import { PAGES_MAX } from '../records.ts'
import { describeWork } from './mapping-work.ts'
import { describePaging } from './paging.ts'
import { describeVersions } from './versions.ts'

const REPLIES: ByCode<string> = {
  map: 'UID',
  'read lock': 'GRANT',
  'write lock': 'GRANT',
  'page in': 'PAGE',
  'page out': 'STORED',
}

const ENDINGS: Readonly<Record<string, string>> = { unreachable: 'request fails' }

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  lesson.omit('repeats')
  lesson.nameMessages(({ program, code, request, isReply, value }) => {
    if (program !== 'object-mapper' || !code) return undefined
    if (request === 'unlock object') return isReply ? null : 'UNLOCK'
    if (code === 'page in') return { name: 'PAGE IN', value: `#${value}` }
    if (code === 'page out')
      return { name: 'PAGE OUT', note: ` (v${Math.floor(value / PAGES_MAX)})` }
    if (code === 'try again') return { name: 'IN USE', tone: 'timer' }
    if (code === 'clash') return { name: 'CLASH', tone: 'loss' }
    if (code !== 'ok') return undefined
    return request === 'map' ? REPLIES.map : { name: REPLIES[request] ?? 'OK', version: value }
  })
  for (const record of lesson.records('diskOpen'))
    lesson.mark(record, record.host, record.access === 'write' ? 'disk write' : 'disk read')
  for (const record of lesson.records('mappingOpened', 'mappingClosed'))
    lesson.status(
      record,
      record.host,
      record.type === 'mappingOpened'
        ? record.purpose
        : (ENDINGS[record.outcome] ?? record.outcome),
      record.type === 'mappingClosed' && record.outcome !== 'done' ? 'loss' : 'plain',
    )
  for (const record of lesson.records('mappingClosed'))
    if (record.outcome !== 'done' && record.outcome !== 'clash')
      lesson.mark(record, record.host, 'error', 'loss')
  for (const record of lesson.records('sendClose'))
    if (record.result === 'noAnswer') lesson.mark(record, record.host, 'no answer', 'loss')
  for (const home of lesson.processes('object-home')) describeHome(lesson, home)
  for (const client of lesson.processes('object-mapper')) describeClient(lesson, client)
  const [client] = lesson.processes('object-mapper')
  const [home] = lesson.processes('object-home')
  if (client !== undefined && home !== undefined) describePaging(lesson, client, home)
}

function describeHome(lesson: Lesson, home: number): void {
  lesson.role(home, 'home node')
  lesson.row(0, home, 'Object', ['v1', 'counter 0'], { durable: true })
  let version = 1
  const locks = new Map<string, string>()
  for (const record of lesson.records('homeLock', 'homeUpdated')) {
    if (record.entity !== home) continue
    if (record.type === 'homeUpdated')
      lesson.row(record, home, 'Object', [`v${++version}`, `counter ${record.value}`], {
        durable: true,
      })
    else locks.set(hostName(lesson.trace, record.client), record.mode)
    lesson.row(
      record,
      home,
      'Locks',
      [...locks].filter(([, mode]) => mode !== 'none').map((lock) => lock.join(' ')),
    )
  }
}

function describeClient(lesson: Lesson, client: number): void {
  const resident = new Set<string>()
  let previous = ''
  let faults = 0
  let usesCounter = false
  for (const record of lesson.records(
    'mappingOpened',
    'mappedFault',
    'mappedPageIn',
    'mappedPageDropped',
    'mappedLoad',
    'mappedStore',
  )) {
    if (record.entity !== client) continue
    if (record.type === 'mappingOpened') {
      usesCounter = record.purpose !== 'scanning'
      continue
    }
    const { type, page } = record
    if (type === 'mappedFault') lesson.mark(record, client, 'page fault', 'timer')
    if (type === 'mappedStore') lesson.mark(record, client, `store ${record.value}`, 'strong')
    if (type === 'mappedLoad' && usesCounter) lesson.mark(record, client, `load ${record.value}`)
    else if (type === 'mappedLoad' && previous !== 'mappedPageIn')
      lesson.mark(record, client, `hit #${page}`)
    if (type === 'mappedPageIn') resident.add(`#${page}`)
    if (type === 'mappedPageDropped') resident.delete(`#${page}`)
    lesson.row(record, client, 'Resident', [...resident])
    if (type === 'mappedFault') lesson.row(record, client, 'Faults', [String(++faults)])
    previous = type
  }
  describeVersions(lesson, client)
}
