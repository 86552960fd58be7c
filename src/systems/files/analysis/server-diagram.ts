/** The page file server in the Lesson view: requests, disk accesses and the cache. */

import type { EntityId, Lesson, RecordIndex } from '../../../analysis/api.ts'
import { callsOf, count, hostName } from '../../../analysis/api.ts'
import { describeCacheFigures } from './cache-figures.ts'
import { describeServerStage } from './server-stage.ts'
import { cacheUses, describeWork } from './server-work.ts'
import { describeDisks, describeProcessing, isTransferDetail } from './transfers.ts'

/** More clients than this share a lane. */
const WORKERS_APART = 4
/** The plot of progress spans at least this, so that runs share a scale. */
const LEAST_SECONDS = 4

function describeCache(lesson: Lesson): void {
  const hasWrites = lesson.records('writeBegun').length > 0
  for (const server of lesson.processes('file-server')) {
    const dirty = new Set<number>()
    let [hits, misses] = [0, 0]
    const host = lesson.trace.parentOf(server)
    for (const record of lesson.records(
      'processCreated',
      'cacheHit',
      'cacheMiss',
      'blockDirty',
      'blockClean',
      'mapRead',
      'processDestroyed',
    )) {
      const { type, entity } = record
      if (entity !== server) continue
      if (type === 'processDestroyed') {
        if (dirty.size > 0) lesson.mark(record, host, `${dirty.size} dirty blocks lost`, 'loss')
        break
      }
      if (type === 'cacheHit') hits++
      if (type === 'cacheMiss') misses++
      if (type === 'blockDirty') {
        dirty.add(record.block)
        lesson.mark(record, host, 'block dirty', 'timer')
      }
      if (type === 'blockClean') dirty.delete(record.block)
      if (type.startsWith('cache') && hasWrites)
        lesson.mark(record, host, type === 'cacheHit' ? 'hit' : 'miss')
      if (type === 'processCreated') lesson.status(record, host, 'mounting disk', 'pending')
      if (type === 'mapRead') lesson.status(record, host, 'ready')
      if (!hasWrites) continue
      lesson.row(record, host, 'Cache hits', [`${hits}/${hits + misses}`])
      const atRisk = { text: count(dirty.size, 'dirty block'), tone: 'timer' } as const
      lesson.row(record, host, 'At risk', dirty.size ? [atRisk] : [], { stageOnly: true })
      lesson.row(record, host, 'Dirty', [
        { text: `${dirty.size}`, tone: dirty.size ? 'pending' : 'plain' },
      ])
    }
  }
}

/** For each host, the time in seconds and the number of each page that it has transferred. */
type Progress = Map<string, { index: number; point: [number, number] }[]>

/** A reader pauses between pages, so the time that it waits for them lowers its rate. */
function rateOf({ setup, trace }: Lesson, reader: EntityId): string {
  const pages = Number(setup.programs?.[trace.nameOf(reader)]?.args.pagesPerSecond)
  return pages > 0 ? `≤ ${count(pages, 'page')}/s` : 'idle'
}

function describeClients(lesson: Lesson): void {
  const progress: Progress = new Map()
  const measured = new Set(lesson.records('passBegun').map(({ host }) => host))
  const savers = lesson.processes('file-saver')
  const readers = lesson.processes('file-reader')
  const others = readers.filter((each) => !measured.has(hostName(lesson.trace, each)))
  if (others.length > 1) lesson.group('Other clients', others, { pool: true })
  const workers = lesson.processes('file-worker')
  if (workers.length > WORKERS_APART) lesson.group('Clients', workers, { pool: true, fold: true })
  const rates = new Map(others.map((other) => [other, rateOf(lesson, other)]))
  const lastReads = new Map(lesson.records('readDone').map(({ entity, index }) => [entity, index]))
  for (const [other, rate] of rates) lesson.status(0, other, rate)
  const start = lesson.records('readBegun', 'writeBegun')[0]?.time ?? 0
  const written = new Map<EntityId, number>()
  for (const record of lesson.records('readBegun', 'writeBegun', 'readDone', 'writeDone', 'note')) {
    const { type, host, entity, index, time } = record
    if (type === 'note') {
      lesson.status(record, host, 'request failed', 'loss')
      lesson.mark(record, host, 'error', 'loss')
    } else if (type === 'readBegun' || type === 'writeBegun')
      lesson.status(record, host, type === 'readBegun' ? 'reading' : 'writing', 'pending')
    else if (savers.includes(entity)) {
      if (type === 'writeDone') written.set(entity, record.digest)
      const isNew = written.get(entity) === record.digest
      if (type === 'readDone')
        lesson.mark(record, host, isNew ? 'new data' : 'old data', isNew ? 'strong' : 'loss')
      lesson.status(
        record,
        host,
        type === 'writeDone' ? 'saved' : isNew ? 'read new data' : 'read old data',
        isNew ? 'strong' : 'loss',
      )
    } else {
      const points = progress.get(host) ?? []
      points.push({ index, point: [(time - start) / 1e9, points.length + 1] })
      progress.set(host, points)
      if (readers.includes(entity)) lesson.mark(record, host, `page ${record.page + 1}`, 'reply')
      const rate = index === lastReads.get(entity) ? undefined : rates.get(entity)
      lesson.status(record, host, rate ?? 'idle', rate ? 'plain' : 'muted')
      lesson.row(record, host, 'Pages', [`${points.length}`])
    }
  }
  // Unlike the other clients, a saver writes no note when a request fails.
  for (const { request, reply, result, end } of callsOf(lesson).values()) {
    const client = lesson.trace.parentOf(request.exchange)
    if (savers.includes(client) && reply?.code !== 'ok' && result !== 'crashed')
      lesson.status(end, hostName(lesson.trace, client), 'request failed', 'loss')
  }
  describeProgress(lesson, [...measured], progress)
}

function describeProgress(lesson: Lesson, measured: readonly string[], progress: Progress): void {
  const servers = new Set(lesson.records('mapRead').map(({ host }) => host))
  const labelOf = (host: string): string => `${host}, ${servers.has(host) ? 'local' : 'remote'}`
  lesson.figure('page-time', (now) => ({
    type: 'bars',
    title: 'Time per page',
    unit: 'ms',
    rows: measured.map((host) => {
      const times = now.past(progress.get(host) ?? []).map(({ point }) => point[0] * 1000)
      const value = ((times.at(-1) ?? 0) - (times[0] ?? 0)) / Math.max(1, times.length - 1)
      return {
        label: labelOf(host),
        parts: [{ value, tone: servers.has(host) ? 'request' : 'reply' }],
      }
    }),
  }))
  const ends = measured.map((host) => progress.get(host)?.at(-1)?.point ?? [0, 0])
  lesson.figure('progress', (now) => ({
    type: 'plot',
    title: 'Pages transferred over time',
    x: {
      label: 'Time since the first request (s)',
      min: 0,
      max: Math.max(LEAST_SECONDS, ...ends.map(([seconds = 0]) => seconds)),
    },
    y: { label: 'Pages', min: 0, max: Math.max(1, ...ends.map(([, pages = 0]) => pages)) },
    series: measured.map((host) => ({
      label: labelOf(host),
      tone: servers.has(host) ? 'request' : 'reply',
      points: now.past(progress.get(host) ?? []).map(({ point }) => point),
    })),
  }))
}

/** The disk reads that serve the unmeasured clients, with the host of each. */
function otherReaders(lesson: Lesson): ReadonlyMap<RecordIndex, string> {
  const measured = new Set(lesson.records('passBegun').map(({ host }) => host))
  const senders = new Map<EntityId, string>()
  for (const { exchange, type, program, from } of lesson.packets)
    if (type === 'SEND' && program === 'file-reader')
      senders.set(exchange, hostName(lesson.trace, from))
  const serving = new Map<EntityId, string | undefined>()
  const wanted = new Map<string, string | undefined>()
  const readers = new Map<RecordIndex, string>()
  for (const record of lesson.records('received', 'cacheMiss', 'fetchedAhead', 'diskOpen')) {
    if (record.type === 'received') {
      serving.set(record.receiver, senders.get(record.entity))
      continue
    }
    const key = `${record.host} ${record.block}`
    const reader = wanted.get(key)
    if (record.type !== 'diskOpen') wanted.set(key, serving.get(record.entity))
    else if (wanted.delete(key) && reader && !measured.has(reader))
      readers.set(record.index, reader)
  }
  return readers
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const uses = cacheUses(lesson)
  lesson.omit('variables')
  lesson.nameMessages((packet) => {
    if (packet.request !== 'read page' && packet.request !== 'write page') return undefined
    if (isTransferDetail(packet)) return null
    const isRead = packet.request === 'read page'
    const block = packet.program === 'file-worker' ? uses.get(packet.exchange)?.block : undefined
    if (isRead && !packet.isReply && block !== undefined)
      return { name: 'READ', note: `(block ${block})`, train: 'READ' }
    if (!packet.isReply) return isRead ? 'READ' : 'WRITE'
    return packet.code !== 'ok' ? 'ERROR' : isRead ? 'DATA' : 'ACK'
  })
  describeServerStage(lesson)
  describeDisks(
    lesson,
    lesson.records('readBegun', 'writeBegun')[0]?.index ?? 0,
    otherReaders(lesson),
  )
  // One bar covers a request's processing, including the pause while its block crosses the network.
  // With several clients, the bars of their requests would merge.
  if (lesson.processes('file-worker').length === 1)
    describeProcessing(lesson, {
      label: 'processing',
      tone: 'request',
      gapNs: 1.85e6,
      fromReceipt: true,
    })
  describeCache(lesson)
  describeCacheFigures(lesson)
  describeClients(lesson)
}
