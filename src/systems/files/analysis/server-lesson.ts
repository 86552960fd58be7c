/** The page file server in the Lesson view: requests, disk accesses and the cache. */

import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { EntityId } from '../../../trace/record.ts'
import { describeCacheFigures } from './cache-figures.ts'
import { describeDisks, isTransferDetail } from './transfers.ts'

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
      if (type === 'blockDirty') dirty.add(record.block)
      if (type === 'blockClean') dirty.delete(record.block)
      if (type.startsWith('cache')) lesson.mark(record, host, type === 'cacheHit' ? 'hit' : 'miss')
      if (type === 'processCreated') lesson.status(record, host, 'mounting disk', 'pending')
      if (type === 'mapRead') lesson.status(record, host, 'ready')
      lesson.row(record, host, 'Cache hits', [`${hits}/${hits + misses}`])
      if (hasWrites)
        lesson.row(record, host, 'Dirty', [
          { text: `${dirty.size}`, tone: dirty.size ? 'pending' : 'plain' },
        ])
    }
  }
}

function describeClients(lesson: Lesson): void {
  const progress = new Map<string, { index: number; point: [number, number] }[]>()
  const measured = new Set(lesson.records('passBegun').map(({ host }) => host))
  const savers = lesson.processes('file-saver')
  const written = new Map<EntityId, number>()
  for (const record of lesson.records('readBegun', 'writeBegun', 'readDone', 'writeDone', 'note')) {
    const { type, host, entity, index, time } = record
    if (type === 'note') lesson.status(record, host, 'request failed', 'loss')
    else if (type === 'readBegun' || type === 'writeBegun')
      lesson.status(record, host, type === 'readBegun' ? 'reading' : 'writing', 'pending')
    else if (savers.includes(entity)) {
      if (type === 'writeDone') written.set(entity, record.digest)
      const isNew = written.get(entity) === record.digest
      lesson.status(
        record,
        host,
        type === 'writeDone' ? 'saved' : isNew ? 'read new data' : 'read old data',
        isNew ? 'strong' : 'loss',
      )
    } else {
      const points = progress.get(host) ?? []
      points.push({ index, point: [time / 1e9, points.length + 1] })
      progress.set(host, points)
      lesson.status(record, host, 'idle', 'muted')
      lesson.row(record, host, 'Pages', [`${points.length}`])
    }
  }
  lesson.figure('progress', (now) => ({
    type: 'plot',
    title: 'Pages transferred over time',
    x: { label: 'Time (s)' },
    y: { label: 'Pages', min: 0 },
    series: [...measured].map((label) => ({
      label,
      points: now.past(progress.get(label) ?? []).map(({ point }) => point),
    })),
  }))
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables')
  lesson.nameMessages((packet) => {
    if (packet.request !== 'read page' && packet.request !== 'write page') return undefined
    if (isTransferDetail(packet)) return null
    const isRead = packet.request === 'read page'
    if (!packet.isReply) return isRead ? 'READ' : 'WRITE'
    return packet.code !== 'ok' ? 'ERROR' : isRead ? 'DATA' : 'ACK'
  })
  describeDisks(lesson, lesson.records('readBegun', 'writeBegun')[0]?.index ?? 0)
  describeCache(lesson)
  describeCacheFigures(lesson)
  describeClients(lesson)
}
