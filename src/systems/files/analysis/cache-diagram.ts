/** Client caches in the Lesson view. The cards follow file 0, the shared file. */

import type { ByCode, EntityId, Lesson, MessageFields, Packet } from '../../../analysis/api.ts'
import { servesCalls } from '../../../analysis/api.ts'
import { describeCacheStage } from './cache-stage.ts'
import { argsOf, versionNamer } from './cache-users.ts'
import { describeWork } from './cache-work.ts'
import { isTransferDetail } from './transfers.ts'

const REQUESTS: ByCode<string> = {
  'fetch file': 'FETCH',
  'validate copy': 'VALIDATE',
  'store file': 'STORE',
  'invalidate copy': 'INVALIDATE',
  'server restarted': 'RESTARTED',
}

function nameOf(packet: Packet): string | MessageFields | null | undefined {
  const name = REQUESTS[packet.request]
  if (!name) return undefined
  if (isTransferDetail(packet)) return null
  const [file, version] = [packet.value >> 16, packet.value & 0xffff]
  if (!packet.isReply) return file === 0 ? name : { name, subject: `file ${file}` }
  if (packet.code !== 'ok') return 'ERROR'
  return name === 'FETCH'
    ? { name: 'DATA', version }
    : name === 'VALIDATE'
      ? { name: 'LATEST', version }
      : 'ACK'
}

function describeTables(lesson: Lesson): void {
  const tables = new Map<EntityId, Set<string>>()
  const records = lesson.records('promiseGiven', 'promiseBroken').filter(({ file }) => file === 0)
  for (const [i, record] of records.entries()) {
    const table = tables.get(record.entity) ?? new Set()
    tables.set(record.entity, table)
    table[record.type === 'promiseGiven' ? 'add' : 'delete'](
      lesson.trace.nameOf(lesson.trace.parentOf(record.holder)),
    )
    // The changes of one instant are shown as one.
    const next = records[i + 1]
    if (next?.entity === record.entity && next.time === record.time) continue
    lesson.row(record, record.host, 'Callbacks', [...table])
    const holders = [...table].sort().map((text) => ({ text, tone: 'reply' as const }))
    lesson.row(record, record.host, 'Callback table', holders, { stageOnly: true })
  }
}

function describeCopies(lesson: Lesson): void {
  const versionName = versionNamer(lesson)
  const saved = new Map<unknown, number>()
  const cached = new Map<string, number>()
  // A new callback is shown together with the copy that it covers.
  const promised = new Set<string>()
  const opens = new Map<EntityId, { newest: number; isLocal: boolean }>()
  for (const record of lesson.records(
    'fileOpening',
    'fileOpened',
    'fileSaved',
    'fileCommitted',
    'believes',
    'packetOut',
  )) {
    const { type, entity, host } = record
    if (type === 'packetOut') {
      const open = opens.get(lesson.trace.parentOf(lesson.trace.parentOf(entity)))
      if (open) open.isLocal = false
      continue
    }
    if (record.file !== 0) continue
    const { server } = argsOf(lesson, record)
    if (type === 'fileOpening') opens.set(entity, { newest: saved.get(server) ?? 0, isLocal: true })
    else if (type === 'believes') {
      promised[record.hasCallback ? 'add' : 'delete'](host)
      if (!record.hasCallback) lesson.status(record, host, 'no callback', 'muted')
      if (!record.hasCallback && cached.has(host))
        lesson.row(record, host, 'Cache', [
          { text: `v${cached.get(host)} untrusted`, tone: 'muted' },
        ])
    } else if (type === 'fileCommitted')
      lesson.row(record, host, 'File', [versionName(record)], { durable: true })
    else {
      const open = type === 'fileOpened' ? opens.get(entity) : undefined
      const { version } = record
      const isStale = version < (open?.newest ?? 0)
      if (!open) saved.set(server, version)
      cached.set(host, version)
      if (promised.delete(host)) lesson.status(record, host, 'holds callback', 'strong')
      lesson.row(record, host, 'Cache', [
        isStale ? { text: `v${version} stale`, tone: 'loss' } : versionName(record),
      ])
      const staleRead = `stale read v${version}`
      // A user's read is a later call. Stored steps know the mark by its other name.
      if (isStale && servesCalls(lesson.trace.nameOf(entity)))
        lesson.mark(record, host, `stale copy v${version}`, 'loss', undefined, staleRead)
      else if (isStale) lesson.mark(record, host, staleRead, 'loss')
      else if (open?.isLocal) lesson.mark(record, host, `cache hit v${version}`)
    }
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'groups', 'states', 'duplicates')
  // A workstation also retransmits while the server merely waits for its invalidations.
  const lossy = new Set(
    lesson.packets
      .filter(({ arrivals }) => arrivals.length === 0 || arrivals.some(({ lost }) => lost))
      .map(({ exchange }) => exchange),
  )
  lesson.nameMessages((packet) =>
    packet.request === 'store file' && packet.isRetransmission && !lossy.has(packet.exchange)
      ? null
      : nameOf(packet),
  )
  for (const server of lesson.processes('cache-server')) {
    lesson.row(0, server, 'File', ['v0'], { durable: true })
    lesson.row(0, server, 'Callbacks', [])
  }
  for (const user of lesson.processes('cache-user')) lesson.row(0, user, 'Cache', [])
  for (const record of lesson.records('note')) lesson.mark(record, record.host, 'error', 'loss')
  for (const record of lesson.records('fileChecking'))
    if (argsOf(lesson, record).policy === 'time-out')
      lesson.mark(record, record.host, 'copy expired', 'timer')
  for (const record of lesson.records('change:text'))
    if (record.name === 'open file')
      lesson.row(record, record.host, 'Open', record.after ? [record.after] : [])
  describeTables(lesson)
  describeCopies(lesson)
  describeCacheStage(lesson)
  lesson.work((work) => describeWork(lesson, work))
}
