import type { ByCode, EntityId, Lesson, MessageStyle, Packet } from '../../../analysis/api.ts'
import { hostName, pushTo } from '../../../analysis/api.ts'
import { addWindowFigure } from '../../circuits/analysis/window-figure.ts'
import { describeWork } from './call-work.ts'
import { addFirewallFigure, addProtocolsFigure } from './site-figures.ts'
import { describeWindow } from './stage-state.ts'

const LOCAL_NAMES: Readonly<Record<string, string | null>> = {
  GETPID: 'LOCATE',
  'GETPID-REPLY': 'HERE',
  'REPLY-PENDING': null,
}

const ERRORS: ByCode<string> = { 'never heard of it': 'NOT FOUND' }

const MOST_NUMBERED = 8

const isAck = (type: string): boolean => type.endsWith('ACK') && type !== 'NACK'

const wasReceived = (trace: Lesson['trace'], { exchange, sent }: Packet): boolean =>
  trace.recordsOf(exchange, 0, sent).some((i) => trace.read(i).type === 'received')

/** Sequence numbers show how a window slides, but in a longer transfer they would bury the arrows. */
function showsNumbers(lesson: Lesson): boolean {
  const agent = Object.values(lesson.setup.programs ?? {}).find(
    ({ program }) => program === 'gateway-agent',
  )
  const kilobytes = (lesson.records('siteCallBegan')[0]?.bytes ?? 0) / 1024
  return kilobytes < MOST_NUMBERED && kilobytes >= Number(agent?.args.windowPackets)
}

function styleOf(
  { trace }: Lesson,
  packet: Packet,
  hasFile: boolean,
  isNumbered: boolean,
): string | MessageStyle | null {
  const { program, code, isRetransmission, arrivals } = packet
  const type = packet.type.replaceAll('_', '-')
  if (trace.localName(packet.exchange).startsWith('link')) {
    if (type === 'ACK' && (!hasFile || program === 'gateway-agent')) return null
    if (type === 'ACK' && isNumbered)
      return { name: 'ACK', value: `${packet.field('expected') - 1}`, tone: 'muted', dashed: false }
    if (type !== 'DATA')
      return { name: type, tone: type === 'RESET' ? 'loss' : 'muted', dashed: false }
    return program === 'gateway-proxy'
      ? 'CALL'
      : hasFile
        ? { name: type, value: isNumbered ? `${packet.field('sequence')}` : '', tone: 'group' }
        : { name: 'RESULT', tone: 'reply' }
  }
  // A waiting client repeats its request as a probe.
  if (type === 'SEND')
    return isRetransmission && wasReceived(trace, packet) && !arrivals.some(({ lost }) => lost)
      ? null
      : 'REQUEST'
  if (type === 'REPLY')
    return code === 'ok' ? type : { name: ERRORS[code] ?? code.toUpperCase(), tone: 'loss' }
  if (type === 'DATA') return { name: type, tone: 'reply' }
  if (isAck(type)) return { name: 'ACK', tone: 'muted', dashed: false }
  return type in LOCAL_NAMES ? (LOCAL_NAMES[type] ?? null) : type
}

/** The slope of each curve is the rate on one hop. */
function addProgress(lesson: Lesson): void {
  const { trace } = lesson
  const curves = new Map<string, { index: number; point: [number, number] }[]>()
  for (const { type, from, sent, program, exchange } of lesson.packets) {
    const isCall = program === 'gateway-proxy' && trace.localName(exchange).startsWith('link')
    if (type !== 'DATA' || isCall) continue
    const label = `from ${hostName(trace, from)}`
    pushTo(curves, label, {
      index: sent,
      point: [trace.time(sent) / 1e6, (curves.get(label)?.length ?? 0) + 1],
    })
  }
  lesson.figure('progress', (now) => ({
    type: 'plot',
    title: 'Data packets handed to each network',
    x: { label: 'time, ms', min: 0, max: now.until / 1e6 },
    y: { label: 'packets', min: 0 },
    series: [...curves].map(([label, points]) => ({
      label,
      stepped: true,
      points: now.past(points).map(({ point }) => point),
    })),
  }))
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const calls = lesson.records('siteCallBegan')
  const callOf = new Map(calls.map((call) => [call.entity, call]))
  const hasFile = calls.some(({ bytes }) => bytes > 0)
  lesson.omit('variables', 'duplicates', 'timeouts')
  const isNumbered = showsNumbers(lesson)
  lesson.nameMessages((packet) => styleOf(lesson, packet, hasFile, isNumbered))
  for (const record of calls)
    lesson.status(record, record.host, `calls service ${record.service}`, 'pending')
  for (const record of lesson.records('siteCallEnded')) {
    if (record.outcome === 'ok') lesson.status(record, record.host, 'done', 'reply')
    else lesson.status(record, record.host, record.outcome, 'loss')
    if (record.outcome === 'failed') lesson.mark(record, record.host, record.outcome, 'loss')
  }

  for (const record of lesson.records('siteCallFiltered'))
    if (!hasFile)
      lesson.mark(
        record,
        record.gateway,
        `service ${callOf.get(record.entity)?.service} ${record.outcome}`,
        record.outcome === 'denied' ? 'loss' : 'plain',
      )
  const executions = new Map<EntityId, number>()
  for (const record of lesson.records('siteCallExecuted')) {
    executions.set(record.server, (executions.get(record.server) ?? 0) + 1)
    lesson.mark(
      record,
      record.server,
      hasFile ? 'execute' : `execute service ${record.service}`,
      'strong',
    )
    lesson.row(record, record.server, 'Executions', [String(executions.get(record.server))])
  }
  for (const record of lesson.records('linkTimeout'))
    lesson.mark(record, record.host, 'timeout', 'timer')
  if (hasFile) {
    for (const record of lesson.records('linkState'))
      lesson.row(record, record.host, 'Circuit', [record.state])
    if (lesson.processes('gateway-proxy').length === 0)
      for (const bridge of lesson.processes('learning-bridge')) lesson.role(bridge, 'bridge')
    if (isNumbered) describeWindow(lesson)
    addProgress(lesson)
    addProtocolsFigure(lesson)
    addWindowFigure(lesson, 'gateway-agent')
    return
  }
  addFirewallFigure(lesson)
  for (const proxy of lesson.processes('gateway-proxy')) lesson.role(proxy, 'proxy')
  for (const record of lesson.records('broadcastFiltered'))
    lesson.row(record, record.host, `Broadcasts ${record.outcome}`, [String(record.count)])
  const denied = lesson.records('siteCallFiltered').filter(({ outcome }) => outcome === 'denied')
  for (const [i, record] of denied.entries())
    lesson.row(record, record.gateway, 'Calls denied', [String(i + 1)])
  for (const [identity, { program, args }] of Object.entries(lesson.setup.programs ?? {})) {
    if (program !== 'gateway-agent') continue
    const count = Number(args.published)
    lesson.row(
      0,
      identity,
      'Published',
      [count > 1 ? `1–${count}` : count === 1 ? 'service 1' : 'none'],
      { durable: true },
    )
  }
}
