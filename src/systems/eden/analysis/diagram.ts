import type { ByCode, EntityId, Lesson, MessageFields } from '../../../analysis/api.ts'
import { describeWork } from './mailbox-work.ts'
import { describeObject, messagesIn } from './object.ts'

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const { trace } = lesson
  const hostName = (process: EntityId): string => trace.nameOf(trace.parentOf(process))
  const hosts = [...new Set(lesson.processes('eden-node').map(hostName))]
  // The node that would take over keeps its lane, so that the lanes are the same with and without a crash.
  for (const host of hosts.slice(0, 2)) lesson.node(host, { lane: true })
  lesson.omit('variables', 'states', 'timeouts', 'duplicates')
  // A retransmission is drawn if it is the first copy to arrive, or if the network loses it.
  const firstToArrive = new Map<EntityId, EntityId>()
  for (const { exchange, entity, arrivals } of lesson.packets)
    if (!firstToArrive.has(exchange) && arrivals.some(({ lost }) => !lost))
      firstToArrive.set(exchange, entity)
  lesson.nameMessages(
    ({ entity, exchange, type, code, request, value, text, isRetransmission, arrivals }) => {
      if (
        type === 'REPLY-PENDING' ||
        (isRetransmission &&
          type !== 'REPLY' &&
          firstToArrive.get(exchange) !== entity &&
          arrivals[0]?.lost !== 'lost')
      )
        return null
      if (type === 'QUERY') return 'PROBE'
      if (code === 'ok' && request === 'claim object') return 'STATE'
      if (code === 'ok')
        return request === 'count mail' ? { name: 'COUNT', value: `= ${value}` } : 'OK'
      if (code === 'failed') return { name: 'FAILED', tone: 'loss' }
      // With equal labels, a retry at another node would be drawn as one multicast.
      const node = arrivals[0] && trace.nameOf(arrivals[0].to).replace(/\..*/, '')
      const labels: ByCode<string | MessageFields> = {
        'deliver mail': { name: 'DELIVER', value: `m${value}` },
        'count mail': { name: 'READ', note: node ? ` at ${node}` : '' },
        'move object': 'MOVE',
        'claim object': value > 0 ? 'TAKE OVER' : 'CLAIM',
        'checkpoint object': 'CHECKPOINT',
        'object elsewhere': { name: 'AT', value: hosts[Number(text) - 1] ?? 'none' },
      }
      return labels[code]
    },
  )
  for (const process of lesson.processes('eden-checksite'))
    lesson.row(0, process, 'Disk', [], { durable: true })
  for (const record of lesson.records('ejectActivated', 'ejectChanged')) {
    lesson.row(record, record.host, 'Memory', messagesIn(record.contents))
    if (record.type === 'ejectActivated') lesson.status(record, record.host, 'active', 'request')
  }
  for (const record of lesson.records('ejectDeactivated')) {
    lesson.status(record, record.host, record.reason, 'muted')
    lesson.row(record, record.host, 'Memory', [])
  }
  for (const record of lesson.records('ejectStored'))
    lesson.row(record, record.host, 'Disk', messagesIn(record.contents), { durable: true })
  for (const record of lesson.records('ejectAssigned'))
    lesson.row(record, record.host, 'Holder', [hostName(record.holder)], { durable: true })
  const capability = lesson.packets.find(({ program }) => program === 'eden-client')?.text ?? ''
  for (const client of lesson.processes('eden-client'))
    lesson.row(0, client, 'Capability', [capability])
  describeObject(lesson, capability)
  markEvents(lesson)
}

function markEvents(lesson: Lesson): void {
  for (const record of lesson.records('ejectActivated'))
    lesson.mark(record, record.host, 'activate', 'strong')
  for (const record of lesson.records('ejectChanged'))
    lesson.mark(record, record.host, `${messagesIn(record.contents).at(-1)} in memory`, 'request')
  const storing = new Map<string, number>()
  for (const record of lesson.records('ejectStoring', 'ejectStored')) {
    const from = storing.get(record.host)
    if (record.type === 'ejectStoring') storing.set(record.host, record.index)
    else if (from !== undefined)
      lesson.span(from, record, record.host, 'disk write', { tone: 'strong' })
  }
  const clients = lesson.processes('eden-client')
  for (const record of lesson.records('sendClose'))
    if (record.result === 'noAnswer' && clients.includes(lesson.trace.parentOf(record.entity)))
      lesson.mark(record, record.host, 'timeout', 'timer')
  for (const record of lesson.records('ejectSuspected'))
    lesson.mark(record, record.host, 'timeout', 'timer')
  for (const record of lesson.records('ejectUnavailable'))
    lesson.mark(record, record.host, 'gives up', 'loss')
}
