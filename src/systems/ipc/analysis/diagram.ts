/** RPC failure semantics in the Lesson view: executions and the server's duplicate filter. */

import {
  type Chip,
  count,
  type EntityId,
  hostName,
  type Lesson,
  labelOf,
} from '../../../analysis/api.ts'
import { Field } from '../../../simulation/trace/fields.ts'
import { describeWork } from './account-work.ts'
import { describeCallState, ON_STAGE } from './call-state.ts'
import { describeCalls } from './calls.ts'

function describeDuplicateFilter(lesson: Lesson): void {
  const { trace } = lesson
  const tables = new Map<string, Map<string, Chip>>()
  for (const record of lesson.records('change:alienState')) {
    const table = tables.get(record.host) ?? new Map<string, Chip>()
    tables.set(record.host, table)
    if (record.after === 'free') table.delete(record.name)
    else {
      const exchange = trace.value(record.entity, Field.alienFor, record.index + 1) ?? -1
      const request =
        exchange < 0
          ? ''
          : `${hostName(trace, exchange)} #${trace.localName(exchange).replace(/\D/g, '')}`
      table.set(
        record.name,
        record.after === 'replied' ? `${request} + reply` : { text: request, tone: 'pending' },
      )
    }
    // The kernel itself frees the entries that a crash destroys.
    lesson.row(record, record.host, 'Duplicate filter', [...table.values()], { durable: true })
  }
  // The copy makes a new entry at once, so only the history can show that the old one was gone.
  const requests = new Set<number>()
  for (const record of lesson.records('received')) {
    if (requests.has(record.entity)) lesson.mark(record, record.receiver, 'not in filter', 'loss')
    requests.add(record.entity)
  }
}

/** What a crash would leave. */
function describeDisk(lesson: Lesson, server: EntityId, hasBalance: boolean): void {
  const hasFilter = lesson.setup.parameters?.duplicateTable === 'kept'
  const kept = [hasBalance && 'the balance', hasFilter && 'the filter'].filter(Boolean)
  lesson.row(0, server, 'On disk', [kept.join(' and ') || 'nothing'], {
    ...ON_STAGE,
    durable: true,
  })
}

/** A server's new boot number matters only once a request has named an earlier one. */
function markBoots(lesson: Lesson): void {
  const bound = lesson.packets.find(
    ({ type, field }) => type === 'SEND' && field('bound to boot') > 0,
  )
  const servers = lesson.processes('account-server').map((each) => hostName(lesson.trace, each))
  for (const { index, host, incarnation } of lesson.records('reboot'))
    if (bound && bound.sent < index && servers.includes(host))
      lesson.mark(index + 1, host, `boot ${incarnation}`, 'group')
}

export function describeLesson(lesson: Lesson): void {
  describeCalls(lesson, 'account-client', 'account-server')
  describeCallState(lesson, 'account-client', 'account-server')
  lesson.work((work) => describeWork(lesson, work))
  for (const server of lesson.processes('account-server')) {
    const { balance, storage } = lesson.setup.programs?.[lesson.trace.nameOf(server)]?.args ?? {}
    if (balance === undefined) continue
    lesson.row(0, server, 'Balance', [String(balance)], { durable: storage === 'disk' })
    describeDisk(lesson, server, storage === 'disk')
  }
  lesson.nameMessages(({ program, type, code, value, exchange, field }) => {
    if (program !== 'account-client') return undefined
    if (type === 'REPLY') return { name: type, value: `${value}`, train: type }
    if (type !== 'SEND') return undefined
    const operation =
      code === 'read'
        ? { name: 'GET' }
        : { name: code === 'add' ? 'ADD' : 'SET', value: `${value}` }
    const number = lesson.trace.localName(exchange).replace('send', '#')
    const request = { ...operation, note: ` (${number})`, train: labelOf(operation) }
    const boot = field('bound to boot')
    return boot > 0
      ? { ...request, note: ` (${number}, boot ${boot})`, alias: labelOf(request) }
      : request
  })
  for (const record of lesson.records('executed')) {
    const isRepeat = record.executions > 1
    const text = `${record.name.replace('send', '#')} executed ${count(record.executions, 'time')}`
    lesson.row(record, record.server, 'Executions', [{ text, tone: isRepeat ? 'loss' : 'plain' }], {
      ...ON_STAGE,
      durable: true,
    })
    lesson.mark(
      record,
      record.server,
      isRepeat ? 'execute again' : 'execute',
      isRepeat ? 'loss' : 'strong',
    )
  }
  markBoots(lesson)
  // Without filtering, the kernel still tracks the request that it is serving.
  if (lesson.setup.parameters?.duplicateTable !== 'off') describeDuplicateFilter(lesson)
}
