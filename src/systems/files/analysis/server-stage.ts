/** The state that the stages of page servers draw: clients' times, open requests and disks. */
import type { Chip, EntityId, Lesson, Tone } from '../../../analysis/api.ts'
import { count, hostName } from '../../../analysis/api.ts'

const ON_STAGE = { stageOnly: true }
const LASTING = { ...ON_STAGE, durable: true }

const inMs = (ns: number): string => `${Math.round(ns / 1e6)} ms`

function describeClients(lesson: Lesson): void {
  const clients = new Map<
    EntityId,
    { first: number; last: number; pages: number; inPass: number }
  >()
  const passes = new Map<EntityId, number>()
  const hasSeveralPasses = lesson.records('passBegun').some(({ pass }) => pass > 1)
  for (const reader of lesson.processes('file-reader'))
    lesson.row(0, reader, 'Pages read', ['0 pages'], ON_STAGE)
  for (const record of lesson.records(
    'passBegun',
    'readBegun',
    'writeBegun',
    'readDone',
    'writeDone',
  )) {
    const { type, entity, host, time } = record
    const client = clients.get(entity) ?? { first: time, last: time, pages: 0, inPass: 0 }
    clients.set(entity, client)
    if (type === 'passBegun') {
      passes.set(entity, record.pass)
      clients.set(entity, { ...client, first: time, inPass: 0 })
      continue
    }
    const show = (label: string, ...chips: Chip[]): void =>
      lesson.row(record, host, label, chips, ON_STAGE)
    if (type === 'readBegun' || type === 'writeBegun') {
      client.last = time
      continue
    }
    show('Duration', `last ${type === 'readDone' ? 'read' : 'write'}: ${inMs(time - client.last)}`)
    if (type === 'writeDone') continue
    show('Pages read', count(++client.pages, 'page'))
    // Like the metric, each pass has its own mean, which counts from its first page on.
    const mean = inMs((time - client.first) / Math.max(1, client.inPass))
    if (client.inPass++ === 0) client.first = time
    show('Pace', hasSeveralPasses ? `pass ${passes.get(entity) ?? 1}: ${mean}` : `${mean} each`)
  }
}

/** A request is at a server from its arrival until its reply or a crash. */
function describeRequests(lesson: Lesson, server: string, toneOf: (client: string) => Tone): void {
  const nameOf = (entity: EntityId): string => hostName(lesson.trace, entity)
  const changes = lesson.packets.flatMap(({ type, exchange, from, sent, arrivals }) => {
    if (type === 'REPLY' && nameOf(from) === server) return { index: sent, type, exchange }
    const arrival = arrivals.find(({ to, lost }) => !lost && nameOf(to) === server)
    return type === 'SEND' && arrival ? { index: arrival.at, type, exchange } : []
  })
  const crashes = lesson.records('crash').filter(({ host }) => host === server)
  const [waiting, answered] = [new Set<string>(), new Set<EntityId>()]
  lesson.row(0, server, 'Queue heading', ['open requests'], { ...LASTING, isHeading: true })
  lesson.row(0, server, 'Requests', [], ON_STAGE)
  for (const change of [...changes, ...crashes].sort((a, b) => a.index - b.index)) {
    if (!('exchange' in change)) waiting.clear()
    else if (answered.has(change.exchange)) continue
    else if (change.type === 'SEND') waiting.add(nameOf(change.exchange))
    else {
      waiting.delete(nameOf(change.exchange))
      answered.add(change.exchange)
    }
    lesson.row(
      change,
      server,
      'Requests',
      [...waiting].map((text) => ({ text, tone: toneOf(text) })),
      ON_STAGE,
    )
  }
}

function describeDiskState(lesson: Lesson): void {
  const savers = lesson.processes('file-saver')
  const saved = lesson.records('writeBegun').find(({ entity }) => savers.includes(entity))
  for (const server of saved ? lesson.processes('file-server') : [])
    lesson.row(
      saved ?? 0,
      server,
      'Saved block',
      [{ text: `lacks ${saved?.host}’s write`, tone: 'loss' }],
      LASTING,
    )
  const prefetched = new Map<string, number>()
  // Only the lesson with sequential readers teaches read-ahead.
  const hasReaders = lesson.processes('file-reader').length > 0
  for (const record of lesson.records('fetchedAhead', 'diskOpen', 'diskClose')) {
    const { host } = record
    if (record.type === 'fetchedAhead') {
      if (hasReaders) prefetched.set(host, record.block)
      continue
    }
    if (record.type === 'diskOpen') {
      const isAhead = prefetched.get(host) === record.block && prefetched.delete(host)
      const text = record.access === 'write' ? 'writing' : isAhead ? 'read-ahead' : 'reading'
      lesson.row(record, host, 'Disk activity', [{ text, tone: 'strong' }], ON_STAGE)
      continue
    }
    lesson.row(record, host, 'Disk activity', ['idle'], ON_STAGE)
    if (record.outcome !== 'done') continue
    lesson.row(
      record,
      host,
      'Access time',
      [inMs(record.time - lesson.trace.time(record.span))],
      LASTING,
    )
    if (record.hash === saved?.digest)
      lesson.row(
        record,
        host,
        'Saved block',
        [{ text: `has ${saved.host}’s write`, tone: 'reply' }],
        LASTING,
      )
  }
}

export function describeServerStage(lesson: Lesson): void {
  describeClients(lesson)
  describeDiskState(lesson)
  if (lesson.processes('file-reader').length === 0) return
  const measured = new Set(lesson.records('passBegun').map(({ host }) => host))
  const toneOf = (client: string): Tone => (measured.has(client) ? 'reply' : 'timer')
  for (const { name, role } of lesson.setup.hosts)
    if (role === 'file-server') describeRequests(lesson, name, toneOf)
}
