import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import { hostName } from '../../../analysis/names.ts'
import type { EntityId } from '../../../trace/record.ts'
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
    lesson.span(from, to, from.replier, 'saved', { tone: 'pending' })
    lesson.row(from, from.replier, 'Saved', [from.name.replace('send', 'reply ')])
    if (to) lesson.row(to, from.replier, 'Saved', [])
  }
  return saved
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
  lesson.figure('calls', (now) => ({
    type: 'bars',
    title: 'How long the server saves each reply',
    unit: 'ms',
    rows: now.past(calls).map(({ entity, host, name, packets }) => {
      const { from, to } = saved.get(entity) ?? {}
      const { length } = packets.filter(({ sent, type }) => sent < now.prefix && !LOOKUP[type])
      const held = from ? Math.min(to?.time ?? now.time, now.time) - from.time : 0
      return {
        label: `${protocolOf(lesson, host)}, ${name.replace('send', 'call ')}: ${length} packets`,
        parts: [{ value: held / 1e6, tone: 'request' }],
      }
    }),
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
    const label = LOOKUP[packet.type]
    return label ? { label, tone: 'muted' } : transportStyle(packet)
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
        'Cache',
        record.server < 0 ? [] : [hostName(lesson.trace, record.server)],
      )
  for (const record of lesson.records('executed'))
    lesson.status(record, record.server, record.name.replace('send', 'ran call '), 'strong')
  addCallsFigure(lesson, showSavedReplies(lesson))
}
