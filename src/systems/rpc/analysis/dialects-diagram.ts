import type { EntityId, Lesson, LessonRecord } from '../../../analysis/api.ts'
import { count, hostName } from '../../../analysis/api.ts'
import { describeServiceWork } from './call-work.ts'
import { showCallStatus, transportStyle } from './calls.ts'

const NAMES: Readonly<Record<string, string>> = {
  v: 'V',
  amoeba: 'Amoeba',
  'birrell-nelson': 'Birrell–Nelson',
}

const LOOKUP: Readonly<Record<string, string>> = {
  GETPID: 'LOOKUP',
  'GETPID-REPLY': 'FOUND',
  LOCATE: 'LOCATE',
  HEREIS: 'HEREIS',
}

interface Saved {
  readonly from: LessonRecord<'replied'>
  to?: LessonRecord
}

const protocolOf = ({ setup }: Lesson, host: string): string =>
  NAMES[setup.hosts.find(({ name }) => name === host)?.dialect ?? 'v'] ?? ''

function showSavedReplies(lesson: Lesson): ReadonlyMap<EntityId, Saved> {
  const saved = new Map<EntityId, Saved>()
  const clients = lesson.processes('service-client')
  for (const record of lesson.records('replied', 'replyReleased', 'change:alienFor')) {
    const exchange = record.type === 'change:alienFor' ? record.before : record.entity
    const known = saved.get(exchange)
    if (known) known.to ??= record
    else if (
      record.type === 'replied' &&
      clients.includes(lesson.trace.parentOf(exchange)) &&
      hostName(lesson.trace, record.replier) !== record.host
    )
      saved.set(exchange, { from: record })
  }
  for (const { from, to } of saved.values()) {
    lesson.span(from, to, from.replier, 'saved', { tone: 'timer' })
    lesson.row(from, from.replier, 'Saved', [
      { text: from.name.replace('send', 'reply '), tone: 'timer' },
    ])
    if (to) lesson.row(to, from.replier, 'Saved', [])
  }
  return saved
}

/** The packets of each client's calls, in both directions. */
function countPackets(lesson: Lesson): void {
  for (const client of lesson.processes('service-client')) {
    const own = lesson.packets.filter(
      ({ entity, exchange, type }) =>
        entity !== exchange && lesson.trace.parentOf(exchange) === client && !LOOKUP[type],
    )
    const calls = new Set<EntityId>()
    for (const [i, { sent, exchange }] of own.entries())
      lesson.row(
        sent,
        client,
        'Packets',
        [`${count(calls.add(exchange).size, 'call')}, ${count(i + 1, 'packet')}`],
        { stageOnly: true },
      )
  }
}

function addCallsFigure(lesson: Lesson, saved: ReadonlyMap<EntityId, Saved>): void {
  const clients = lesson.processes('service-client')
  const calls = lesson
    .records('sendClose')
    .filter(
      ({ entity, name }) =>
        /^send[123]$/.test(name) && clients.includes(lesson.trace.parentOf(entity)),
    )
    .map((close) => ({
      ...close,
      packets: lesson.packets.filter(
        ({ exchange, entity }) => exchange === close.entity && entity !== exchange,
      ),
    }))
  const placeOf = ({ entity }: LessonRecord): number =>
    clients.indexOf(lesson.trace.parentOf(entity))
  const byClient = (some: Readonly<typeof calls>): typeof calls =>
    some.toSorted((a, b) => placeOf(a) - placeOf(b))
  lesson.figure('calls', (now) => ({
    type: 'bars',
    title: 'How long the server saves each reply',
    unit: 'ms',
    rows: byClient(now.past(calls)).map(({ entity, host, name, packets }) => {
      const { from, to } = saved.get(entity) ?? {}
      const { length } = packets.filter(({ sent, type }) => sent < now.prefix && !LOOKUP[type])
      const held = from ? Math.min(to?.time ?? now.time, now.time) - from.time : 0
      return {
        label: `${protocolOf(lesson, host)}, ${name.replace('send', 'call ')}: ${length} packets`,
        parts: [{ value: held / 1e6, tone: 'timer' }],
      }
    }),
  }))
}

/** A saved reply that is discarded this soon after a packet arrives is discarded because of it. */
const PROMPTLY_NS = 5e6

/** Each protocol's packets in order, and which of them lets the server discard a saved reply. */
function addPacketsFigure(lesson: Lesson, saved: ReadonlyMap<EntityId, Saved>): void {
  const { trace } = lesson
  const hasCrashed = (before: number): boolean =>
    lesson.records('crash').some(({ index }) => index < before)
  const rows = lesson.processes('service-client').map((client) => {
    const isOwn = (exchange: EntityId): boolean =>
      trace.parentOf(exchange) === client && /^send[12]$/.test(trace.localName(exchange))
    const packets = lesson.packets.filter(({ exchange, type }) => isOwn(exchange) && !LOOKUP[type])
    const freed = [...saved].flatMap(([exchange, { from, to }]) => {
      if (!to || !isOwn(exchange)) return []
      const cause = packets.findLast(
        ({ sent, from: sender, arrivals: [arrival] }) =>
          sent > from.index &&
          sent < to.index &&
          hostName(trace, sender) === from.host &&
          to.time - trace.time(arrival?.at ?? sent) < PROMPTLY_NS,
      )
      return [{ index: to.index, cause, label: from.name.replace('send', 'frees reply ') }]
    })
    const cells = [
      ...packets.map(({ sent, type, from }) => ({
        index: sent,
        text: type,
        tone:
          type === 'ACK'
            ? ('group' as const)
            : hostName(trace, from) === hostName(trace, client)
              ? ('request' as const)
              : ('reply' as const),
      })),
      ...freed.flatMap(({ index, cause }) =>
        cause
          ? []
          : [
              {
                index,
                text: hasCrashed(index) ? 'no packet' : 'timeout',
                tone: 'pending' as const,
              },
            ],
      ),
    ].sort((a, b) => a.index - b.index)
    return { label: protocolOf(lesson, hostName(trace, client)), cells, freed }
  })
  lesson.figure('packets', (now) => ({
    type: 'slots',
    title: 'Two calls: what lets the server discard each saved reply',
    wrap: 6,
    rows: rows.map(({ label, cells, freed }) => ({
      label,
      cells: now.past(cells).slice(0, 12),
      outlines: now.past(freed).flatMap(({ index, cause, label }) => {
        const at = cells.findIndex((cell) => cell.index === (cause?.sent ?? index))
        return at < 12 ? [{ from: at, to: at, label, tone: 'timer' as const }] : []
      }),
    })),
  }))
}

export function describeLesson(lesson: Lesson): void {
  const hosts = lesson.setup.hosts.map(({ name }) => name)
  for (const protocol of new Set(hosts.map((host) => protocolOf(lesson, host))))
    lesson.group(
      protocol,
      hosts.filter((host) => protocolOf(lesson, host) === protocol),
    )
  for (const server of lesson.processes('service-server')) {
    lesson.role(server, `${protocolOf(lesson, hostName(lesson.trace, server))} server`)
    lesson.row(0, server, 'Saved', [])
  }
  for (const client of lesson.processes('service-client'))
    lesson.role(client, `${protocolOf(lesson, hostName(lesson.trace, client))} client`)
  for (const { entity, exchange, from, isReply } of lesson.packets)
    if (entity === exchange && isReply) lesson.node(from, { role: 'server' })
  lesson.nameMessages((packet) => {
    if (packet.request === 'take over')
      return ['SEND', 'REQUEST', 'CALL'].includes(packet.type) ? 'TAKE OVER' : null
    if (packet.type === 'ACK') return { name: 'ACK', tone: 'group', isReply: true }
    const name = LOOKUP[packet.type]
    return name ? { name, tone: 'muted' } : transportStyle(packet)
  })
  showCallStatus(lesson)
  for (const record of lesson.records('portCached'))
    if (
      lesson
        .processes('service-client')
        .some((client) => hostName(lesson.trace, client) === record.host)
    )
      lesson.row(
        record,
        record.entity,
        'Server is at',
        record.server < 0 ? [] : [hostName(lesson.trace, record.server)],
      )
  for (const record of lesson.records('executed')) {
    lesson.mark(record, record.server, 'execute', 'strong')
    lesson.status(record, record.server, record.name.replace('send', 'ran call '), 'strong')
  }
  const saved = showSavedReplies(lesson)
  countPackets(lesson)
  addCallsFigure(lesson, saved)
  addPacketsFigure(lesson, saved)
  lesson.work((work) => describeServiceWork(lesson, work))
}
