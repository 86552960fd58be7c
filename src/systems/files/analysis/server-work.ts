/** What became of each read and write of a page. */

import type {
  Call,
  EntityId,
  Lesson,
  LessonRecord,
  RecordIndex,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  callsOf,
  crashBehind,
  done,
  failed,
  groupBy,
  OpenOperations,
  pushTo,
  servedExchanges,
  whyUnanswered,
  wrong,
} from '../../../analysis/api.ts'

const USERS = ['file-reader', 'file-worker', 'file-saver']
const KINDS = ['readBegun', 'readDone', 'writeBegun', 'writeDone', 'sendClose'] as const
const CACHE_USES = ['cacheHit', 'cacheMiss', 'blockDirty'] as const
type CacheUse = LessonRecord<(typeof CACHE_USES)[number]>

/** What the server's cache has done for each exchange. */
export function cacheUses(lesson: Lesson): Map<EntityId, CacheUse> {
  const served = servedExchanges(lesson)
  return new Map(lesson.records(...CACHE_USES).map((use) => [served(use), use]))
}

/** The end of the server's process, for each `blockDirty` that never reaches the disk. */
function lossesOf(lesson: Lesson): Map<RecordIndex, LessonRecord> {
  const losses = new Map<RecordIndex, LessonRecord>()
  const servers = new Set(lesson.processes('file-server'))
  const records = lesson.records('blockDirty', 'blockClean', 'processDestroyed')
  for (const own of groupBy(records, (each) => each.host).values()) {
    const dirty = new Map<number, RecordIndex[]>()
    for (const record of own)
      if (record.type === 'blockDirty') pushTo(dirty, record.block, record.index)
      else if (record.type === 'blockClean') dirty.delete(record.block)
      else if (servers.has(record.entity)) {
        for (const change of [...dirty.values()].flat())
          losses.set(change, crashBehind(lesson, record))
        dirty.clear()
      }
  }
  return losses
}

/** By client: how many clients its server has. */
function clientCounts(
  { trace }: Lesson,
  users: ReadonlySet<EntityId>,
  calls: Iterable<Call>,
): Map<EntityId, number> {
  const servers = new Map(
    [...calls].map(({ request, to }) => [trace.parentOf(request.exchange), to]),
  )
  const clients = groupBy([...users], (user) => servers.get(user))
  return new Map([...servers].map(([client, server]) => [client, clients.get(server)?.length ?? 1]))
}

/** Why a read or a write at a server with this many clients takes as long as it does. */
function timingOf(
  isRead: boolean,
  use: CacheUse | undefined,
  clients: number,
): [act: string, reason: string] {
  if (use?.type === 'blockDirty')
    return ['need not wait for the disk', 'the server only puts the block in its cache']
  if (use?.type !== 'cacheHit')
    return [
      'has waited for the disk',
      `the server must ${isRead ? 'read the block from' : 'write the block to'} its disk${clients > 1 ? ', which its clients share' : ''}`,
    ]
  if (use.wasPrefetched && clients > 1)
    return ['shares the server’s disk', 'the server reads ahead for other clients too']
  return [
    'need not wait for the disk',
    `the server has ${use.wasPrefetched ? 'read the block ahead' : 'the block in its cache'}`,
  ]
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const operations = new OpenOperations(work)
  const users = new Set(lesson.processes(...USERS))
  const uses = cacheUses(lesson)
  const losses = lossesOf(lesson)
  const calls = callsOf(lesson)
  const clients = clientCounts(lesson, users, calls.values())
  const latest = new Map<EntityId, CacheUse | undefined>()
  /** By writer and page: the last write, if it was acknowledged. Each page has one writer. */
  const written = new Map<string, { digest: number; loss: LessonRecord | undefined }>()
  for (const record of lesson.records(...KINDS)) {
    const { type, host, entity } = record
    if (type === 'sendClose') {
      const user = lesson.trace.parentOf(entity)
      const isOver = record.result === 'crashed' || record.result === 'destroyed'
      latest.set(user, uses.get(entity))
      const [label, call] = [operations.get(user)?.label, calls.get(record.index)]
      if (!label || !call || isOver || call.reply?.code === 'ok') continue
      const why = call.reply ? `${call.to} answers “${call.reply.code}”` : whyUnanswered(call)
      work.because(record, host, `abandons the ${label}`, why)
      const unknown = failed('outcome unknown', `${host} cannot tell whether its write took effect`)
      const fails = failed('fails', `${host}’s ${label} fails`)
      operations.end(record, label === 'write' && !call.reply ? unknown : fails, user)
    }
    if (type === 'sendClose' || !users.has(entity)) continue
    const page = `${entity} ${record.file} ${record.page}`
    const [use, write] = [latest.get(entity), written.get(page)]
    const restsOn = use ? [use.index] : []
    if (type === 'readDone' || type === 'writeDone')
      work.timing(
        record,
        host,
        ...timingOf(type === 'readDone', use, clients.get(entity) ?? 1),
        type === 'readDone' ? 'readMs' : 'writeMs',
      )
    if (type === 'readBegun') operations.begin(record, 'read', 'reads')
    else if (type === 'writeBegun') {
      written.delete(page)
      operations.begin(record, 'write', 'writes')
    } else if (type === 'writeDone') {
      const loss = use && losses.get(use.index)
      written.set(page, { digest: record.digest, loss })
      if (loss) {
        const lost = done('lost', `${host}’s acknowledged write is lost`)
        operations.end(
          loss.index > record.index ? loss : record,
          { ...lost, isWrong: true, restsOn: [...restsOn, loss.index] },
          entity,
        )
      } else
        operations.end(record, { ...done('answered', `${host}’s write is acknowledged`), restsOn })
    } else if (write && write.digest !== record.digest) {
      work.because(
        record,
        host,
        'reads old data',
        'the server no longer has the write that it acknowledged',
        { restsOn: [write.loss] },
      )
      operations.end(
        record,
        wrong('reads old data', `${host} reads old data, although its write was acknowledged`),
      )
    } else {
      const sentence = write ? `${host} reads back what it wrote` : `${host}’s read is answered`
      operations.end(record, { ...done('answered', sentence), restsOn })
    }
  }
  operations.leaveWaiting('the server’s reply')
}
