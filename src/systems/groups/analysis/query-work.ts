/** Each query to a group: how many replies its client collects, and why it stops. */

import type { EntityId, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { argumentsOf, count, duration, groupBy, hostName, waiting } from '../../../analysis/api.ts'

interface Query {
  readonly start: LessonRecord<'change:value'>
  readonly client: EntityId
  readonly steps: LessonRecord<'sendClose' | 'gotReply'>[]
  /** Where the client counts its last reply, a little after the kernel has handed it over. */
  counted?: number
}

function queriesOf(lesson: Lesson): Query[] {
  const clients = new Set(lesson.processes('asker', 'questioner'))
  const current = new Map<EntityId, Query>()
  const queries: Query[] = []
  for (const record of lesson.records('change:value', 'sendClose', 'gotReply', 'crash')) {
    const client = lesson.trace.parentOf(record.entity)
    if (record.type === 'crash') {
      for (const [each, { start }] of current) if (start.host === record.host) current.delete(each)
    } else if (record.type !== 'change:value') current.get(client)?.steps.push(record)
    else if (record.name === 'query' && clients.has(client)) {
      const query = { start: record, client, steps: [] }
      queries.push(query)
      current.set(client, query)
    } else if (record.name === 'replies') {
      const query = current.get(client)
      if (query) query.counted = record.index
    }
  }
  return queries
}

const isReply = (step: Query['steps'][number]): boolean =>
  step.type === 'sendClose' ? step.result === 'replied' : step.replier >= 0

function timingOf({ setup }: Lesson, wanted: number, isUnicast: boolean): string {
  if (isUnicast)
    return `each of its ${count(wanted, 'Send')} waits for a reply before the next begins`
  return setup.parameters?.jitter === 'on'
    ? 'each member waits a random time before it replies'
    : 'the members answer one multicast in parallel'
}

/** The kernel states each overrun, but does not know the burst to which it belongs. */
function addBursts({ packets, records }: Lesson, work: WorkDraft): void {
  const replies = new Map(
    packets.filter(({ type }) => type === 'REPLY').map((each) => [each.entity, each.exchange]),
  )
  const arrivals = records('accepted', 'overrun').filter(({ entity }) => replies.has(entity))
  for (const burst of groupBy(arrivals, ({ entity }) => replies.get(entity)).values()) {
    const dropped = burst.filter(({ type }) => type === 'overrun')
    const last = dropped.at(-1)
    if (!last || dropped.length < 2) continue
    const lasts = duration((burst.at(-1) ?? last).time - (burst[0] ?? last).time)
    const reason = `${burst.length} replies within ${lasts} overflow its receive buffers`
    work.because(last, last.receiver, `drops ${dropped.length} replies`, reason, { rule: 'burst' })
  }
}

/** The faulty kernels act on every multicast, the warm-up included. */
function addFaultyKernels(lesson: Lesson, work: WorkDraft, members: readonly EntityId[]): void {
  const multicasts = new Set(
    lesson.packets
      .filter(
        ({ isMulticast, program }) => isMulticast && ['asker', 'questioner'].includes(program),
      )
      .map(({ exchange }) => exchange),
  )
  for (const { index, entity, receiver } of lesson.records('received'))
    if (multicasts.has(entity) && !members.includes(receiver))
      work.because(
        index,
        receiver,
        'accepts QUERY',
        'another of its groups has the same multicast address',
      )
  const sent = new Map(lesson.records('packetOut').map(({ entity, index }) => [entity, index]))
  for (const packet of lesson.packets)
    if (packet.type === 'NACK' && multicasts.has(packet.exchange))
      work.because(
        sent.get(packet.entity) ?? packet.sent,
        packet.from,
        'sends NACK',
        'this faulty kernel answers a multicast even when it has no member of the group',
      )
}

export function describeWork(lesson: Lesson, work: WorkDraft, members: readonly EntityId[]): void {
  const { trace } = lesson
  const hosts = new Set(members.map((each) => hostName(trace, each)))
  const overruns = groupBy(lesson.records('overrun'), ({ entity }) => trace.parentOf(entity))
  const strangers = new Map(
    lesson
      .records('received')
      .filter(({ receiver }) => !members.includes(receiver))
      .map((each) => [each.entity, each]),
  )
  const refusals = groupBy(
    lesson.packets.filter(({ type }) => type === 'NACK'),
    ({ exchange }) => exchange,
  )
  const queries = queriesOf(lesson)

  addFaultyKernels(lesson, work, members)
  addBursts(lesson, work)
  for (const query of queries) {
    const { start, client, steps, counted = 0 } = query
    const { host } = start
    const { transport, replies = hosts.size } = argumentsOf(lesson, client)
    const [wanted, got, end] = [Number(replies), steps.filter(isReply).length, steps.at(-1)]
    const isUnicast = transport === 'unicast'
    const head = { label: `query ${start.after}`, plural: 'queries' }
    if (!end || (steps.length < wanted && (isUnicast || isReply(end)))) {
      work.operation(start, undefined, host, { ...head, ...waiting('replies') })
      continue
    }
    const stranger = strangers.get(end.entity)
    const refusal = isUnicast ? undefined : refusals.get(end.entity)?.[0]
    if (got === wanted)
      work.timing(
        end,
        host,
        isUnicast ? 'gets the replies one by one' : 'gets all replies with one Send',
        timingOf(lesson, wanted, isUnicast),
      )
    const stop =
      end.type === 'gotReply' && !isReply(end) ? work.statedBy(client, end)[0]?.at : undefined
    // A member that has crashed sends no reply, but the client still expects one.
    const expected = count(wanted, 'expected reply', 'expected replies')
    const share = got === wanted ? 'every reply' : `${got} of ${expected}`
    work.operation(start, Math.max(stop ?? end.index, counted, stranger?.index ?? 0), host, {
      ...head,
      state: got === wanted ? 'done' : 'failed',
      result: `collects ${share}`,
      isWrong: !!stranger,
      sentence: stranger
        ? `${hostName(trace, stranger.receiver)} gets a query for a group that it is not in`
        : `${host} collects ${share}`,
      restsOn: [
        stranger,
        refusal?.sent,
        overruns.get(end.entity)?.[0],
        overruns.get(end.entity)?.at(-1),
        steps.find((each) => !isReply(each)) ?? end,
        stop,
      ],
    })
  }
}
