/** What becomes of each message and each broadcast, and why a packet gets no further. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  argumentsOf,
  capital,
  count,
  done,
  failed,
  fewOrCounted,
  groupBy,
  hostName,
  isRunByHand,
  servesCalls,
  waiting,
} from '../../../analysis/api.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { addLostUpdates, addRerouting, addSetUp } from './route-work.ts'
import { nextHopsTo } from './routes.ts'
import { describeUserMessages } from './user-messages.ts'

/** A packet ends at record `at`, on its way into `host`. */
interface DeadEnd {
  readonly packet: EntityId
  readonly host: string
  readonly at: number
}

function addDeadEnds(lesson: Lesson, work: WorkDraft): ReadonlyMap<EntityId, readonly DeadEnd[]> {
  const { trace } = lesson
  const ends: DeadEnd[] = []
  const sent = new Set(lesson.records('pupSent').map(({ entity }) => entity))

  for (const { index, entity, node } of lesson.records('pupDiscarded')) {
    ends.push({ packet: entity, host: hostName(trace, node), at: index })
  }
  for (const { index, entity, receiver, reason } of lesson.records('frameDropped')) {
    const packet = trace.parentOf(entity)
    if (!sent.has(packet)) continue
    work.because(index, receiver, 'drops the packet', `its interface cannot take it (${reason})`)
    ends.push({ packet, host: hostName(trace, receiver), at: index })
  }
  const known = new Set(ends.map(({ at }) => at))
  for (const { exchange, from, arrivals } of lesson.packets)
    for (const { to, at, lost } of arrivals) {
      if (!lost || !sent.has(exchange) || known.has(at)) continue
      const host = hostName(trace, to)
      work.because(
        at,
        from,
        `does not resend to ${host}`,
        'without acknowledgements it cannot notice a loss',
        { rule: 'does not resend' },
      )
      ends.push({ packet: exchange, host, at })
    }
  return groupBy(
    ends.sort((a, b) => a.at - b.at),
    ({ packet }) => packet,
  )
}

function messagesOf(lesson: Lesson): Map<LessonRecord<'pupMessage'>, LessonRecord<'pupSent'>[]> {
  const current = new Map<string, LessonRecord<'pupSent'>[]>()
  const messages = new Map<LessonRecord<'pupMessage'>, LessonRecord<'pupSent'>[]>()
  for (const record of lesson.records('pupMessage', 'pupSent')) {
    if (servesCalls(lesson.trace.nameOf(record.entity))) continue
    if (record.type === 'pupSent') current.get(record.host)?.push(record)
    else {
      const packets: LessonRecord<'pupSent'>[] = []
      messages.set(record, packets)
      current.set(record.host, packets)
    }
  }
  return messages
}

/** Returns the gateways on the path. */
function addDelivery(
  work: WorkDraft,
  start: LessonRecord<'pupMessage'>,
  last: LessonRecord<'pupDelivered'>,
  path: readonly LessonRecord<'pupSent' | 'pupForwarded' | 'pupDelivered'>[],
): ReadonlySet<string> {
  const { trace } = work.model
  const gateways = new Set(
    path.flatMap((each) => (each.type === 'pupForwarded' ? hostName(trace, each.gateway) : [])),
  )
  const size =
    start.packets > 1 ? `a whole packet, one of ${start.packets},` : `all ${last.bytes} bytes`
  work.timing(
    last,
    last.recipient,
    `has waited for message ${start.message}`,
    `each gateway on its path (${[...gateways].join(', ')}) must receive ${size} before forwarding`,
  )
  return gateways
}

export function describeTransfers(lesson: Lesson, work: WorkDraft, network: number): void {
  addLostUpdates(lesson, work)
  const changes = isRunByHand(lesson) ? [] : addRerouting(lesson, work, network)
  const setUp = addSetUp(lesson, work)
  const crashed = new Set(lesson.records('crash').map(({ host }) => host))
  let previous: number | undefined
  const { trace } = lesson
  const deadEnds = addDeadEnds(lesson, work)
  describeUserMessages(lesson, work, network, deadEnds)
  const steps = groupBy(
    lesson.records('pupSent', 'pupForwarded', 'pupDelivered'),
    ({ entity }) => entity,
  )

  for (const [start, packets] of messagesOf(lesson)) {
    const label = `message ${start.message}`
    const head = { label, plural: 'messages' }
    const paths = packets.map(({ entity }) => steps.get(entity) ?? [])
    const deliveries = paths
      .flatMap((path) => path.find((each) => each.type === 'pupDelivered') ?? [])
      .sort((a, b) => a.index - b.index)
    const last = deliveries.at(-1)
    if (last && deliveries.length === start.packets) {
      const path = addDelivery(work, start, last, steps.get(last.entity) ?? [])
      const fresh = changes.filter(
        ({ host, index }) => path.has(host) && index > (previous ?? 0) && index < last.index,
      )
      const change = fresh.find(({ host }) => crashed.has(host)) ?? fresh[0]
      const ground = setUp ? (previous ? undefined : setUp) : change
      previous = last.index
      work.operation(start, last, start.host, {
        ...head,
        ...done('delivered', `${hostName(trace, last.recipient)} receives ${label}`),
        restsOn: [ground, last],
      })
      continue
    }
    const stray =
      paths.find((path) => path.every(({ type }) => type !== 'pupDelivered'))?.at(-1) ?? start
    const end = deadEnds.get(stray.entity)?.[0]?.at
    if (end)
      work.operation(start, end, start.host, {
        ...head,
        ...failed('lost', `Message ${start.message} is lost`),
        restsOn: [end],
      })
    else {
      work.because(
        stray,
        stray.type === 'pupForwarded' ? stray.gateway : stray.host,
        'sends the packet only once',
        'this network neither acknowledges nor retransmits data',
      )
      work.operation(start, undefined, start.host, {
        ...head,
        ...waiting('delivery', `Message ${start.message} does not arrive`),
        restsOn: [stray],
      })
    }
  }
}

function reachOf(missing: readonly string[], duplicates: number, label: string): Fate {
  const who = fewOrCounted(missing, 'gateways')
  if (missing.length > 0)
    return failed(`missed by ${who}`, `${who} ${missing.length > 1 ? 'miss' : 'misses'} ${label}`)
  const result =
    duplicates > 0 ? `causes ${count(duplicates, 'duplicate')}` : 'arrives exactly once'
  return {
    ...done(
      result,
      duplicates > 0
        ? `${capital(label)} reaches every gateway, but ${result}`
        : `Every gateway gets ${label} exactly once`,
    ),
    isWrong: duplicates > 0,
  }
}

export function describeBroadcasts(lesson: Lesson, work: WorkDraft, network: number): void {
  addLostUpdates(lesson, work)
  const nextHop = nextHopsTo(lesson, network)
  const followsRoutes = lesson
    .processes('broadcast-gateway')
    .every((each) => argumentsOf(lesson, each).algorithm !== 'flood')

  const { trace } = lesson
  const deadEnds = addDeadEnds(lesson, work)
  const deliveries = groupBy(lesson.records('pupDelivered'), ({ entity }) => entity)
  const gateways = new Set(
    lesson.processes('broadcast-gateway').map((each) => hostName(trace, each)),
  )
  for (const [entity, [start]] of groupBy(lesson.records('pupSent'), (each) => each.entity)) {
    if (!start) continue
    const label = trace.localName(entity).replace(/\d+$/, ' $&')
    const own = deliveries.get(entity) ?? []
    const reached = new Set([start.host, ...own.map(({ recipient }) => hostName(trace, recipient))])
    const missing = [...gateways].filter((host) => !reached.has(host))
    const ends =
      deadEnds
        .get(entity)
        ?.filter(({ host }) => missing.includes(host))
        .map(({ at }) => at) ?? []
    const last = own.at(-1)

    if (missing.length > 0 && ends.length === 0)
      work.because(
        start,
        start.host,
        'broadcasts only once',
        'it keeps no copy for a gateway that the current routes do not reach',
      )

    if (last)
      work.timing(
        last,
        last.recipient,
        'gets the broadcast last',
        'each gateway on the way must receive the whole packet before forwarding',
      )
    const loss = deadEnds.get(entity)?.find(({ at }) => trace.kind(at) === Kind.lost)
    const spared = own.find(({ recipient }) => hostName(trace, recipient) === loss?.host)
    const end = Math.max((last ?? start).index, ends.at(-1) ?? 0)
    // The others below it in the tree miss the broadcast for the same reason.
    const isDeadEnd = (host = ''): boolean =>
      missing.includes(host) && !!deadEnds.get(entity)?.some((each) => each.host === host)
    const below = missing.find((host) => !isDeadEnd(host) && isDeadEnd(nextHop(host, end)))
    if (below && followsRoutes)
      work.because(
        end,
        below,
        'gets no copy',
        `its next hop towards the source, ${nextHop(below, end)}, has none to pass on`,
      )
    work.operation(start, end, start.host, {
      label,
      plural: 'broadcasts',
      ...reachOf(missing, own.length + 1 - reached.size, label),
      restsOn: missing.length > 0 ? [start, ends[0], ends.at(-1)] : [spared, last],
    })
  }
}
