/** The state that the stages of page servers draw, and the chart of their disks. */
import type { Chip, EntityId, Lesson, RecordIndex, Tone } from '../../../analysis/api.ts'
import { count, hostName } from '../../../analysis/api.ts'

const ON_STAGE = { stageOnly: true }
const LASTING = { ...ON_STAGE, durable: true }
/** The chart of the disks always spans this time, so that runs can be compared. */
const CHART_NS = 215e6
const BARS_SHOWN = 200

const inMs = (ns: number): string => `${Math.round(ns / 1e6)} ms`

function describeClients(lesson: Lesson): void {
  const clients = new Map<EntityId, { first: number; last: number; pages: number }>()
  for (const reader of lesson.processes('file-reader'))
    lesson.row(0, reader, 'Pages read', ['0 pages'], ON_STAGE)
  for (const record of lesson.records('readBegun', 'writeBegun', 'readDone', 'writeDone')) {
    const { type, entity, host, time } = record
    const client = clients.get(entity) ?? { first: time, last: time, pages: 0 }
    clients.set(entity, client)
    const show = (label: string, ...chips: Chip[]): void =>
      lesson.row(record, host, label, chips, ON_STAGE)
    if (type === 'readBegun' || type === 'writeBegun') {
      client.last = time
      continue
    }
    show('Duration', `last ${type === 'readDone' ? 'read' : 'write'}: ${inMs(time - client.last)}`)
    if (type === 'writeDone') continue
    show('Pages read', count(++client.pages, 'page'))
    show('Pace', `${inMs((time - client.first) / client.pages)} each`)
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
  lesson.row(0, server, 'Queue heading', ['open requests'], LASTING)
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
  for (const record of lesson.records('diskOpen', 'diskClose')) {
    const { host } = record
    if (record.type === 'diskOpen') {
      const text = record.access === 'write' ? 'writing' : 'reading'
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

function describeDiskChart(
  lesson: Lesson,
  readers: ReadonlyMap<RecordIndex, string>,
  toneOf: (client: string) => Tone,
): void {
  const origin = lesson.records('readBegun')[0]?.time ?? 0
  const ends = new Map(lesson.records('diskClose').map(({ span, time }) => [span, time]))
  const reads = lesson.records('diskOpen').flatMap(({ index, host, time }) => {
    const reader = readers.get(index)
    if (!reader) return []
    const tone = reader === host ? 'request' : toneOf(reader)
    return { index, host, from: time, to: ends.get(index) ?? time, label: `for ${reader}`, tone }
  })
  const disks = lesson.setup.hosts.filter((host) => host.disks?.length).map(({ name }) => name)
  const messages = lesson.packets.flatMap(({ type, sent, arrivals: [arrival], exchange }) => {
    const client = hostName(lesson.trace, exchange)
    if (!arrival || disks.includes(client) || (type !== 'SEND' && type !== 'REPLY')) return []
    const [from, to] = [lesson.trace.time(sent), lesson.trace.time(arrival.at)]
    return { index: sent, from, to, label: '', tone: arrival.lost ? 'loss' : toneOf(client) }
  })
  lesson.figure('disks', (now) => {
    const from = Math.max(origin, now.time - CHART_NS)
    const bars = now
      .past(reads, BARS_SHOWN)
      .filter(({ to }) => to > from)
      // A bar that has only just begun has no room for its label.
      .map((bar) => (now.time < (bar.from + 3 * bar.to) / 4 ? { ...bar, label: '' } : bar))
    return {
      type: 'gantt',
      title: 'The pages that each disk reads, and the messages',
      origin,
      from,
      to: from + CHART_NS,
      rows: [
        ...disks.map((name) => ({
          label: `${name} disk`,
          bars: bars.filter(({ host }) => host === name),
        })),
        { label: 'Messages', bars: now.past(messages, BARS_SHOWN).filter(({ to }) => to > from) },
      ],
    }
  })
}

/** `readers` names the client of each disk read, and `measured` the clients whose speeds are compared. */
export function describeServerStage(
  lesson: Lesson,
  readers: ReadonlyMap<RecordIndex, string>,
  measured: ReadonlySet<string>,
): void {
  describeClients(lesson)
  describeDiskState(lesson)
  if (lesson.processes('file-reader').length === 0) return
  const toneOf = (client: string): Tone => (measured.has(client) ? 'reply' : 'timer')
  for (const { name, role } of lesson.setup.hosts)
    if (role === 'file-server') describeRequests(lesson, name, toneOf)
  describeDiskChart(lesson, readers, toneOf)
}
