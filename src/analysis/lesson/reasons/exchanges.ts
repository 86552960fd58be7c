/** Why a kernel or an RPC transport resends, filters and gives up. */
import { EntityType } from '../../../simulation/trace/entities.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { SendResultName } from '../../../simulation/trace/send-results.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { groupOf, sentTo } from '../../sent-to.ts'
import { duration } from '../../wording/durations.ts'
import type { Packet } from '../description.ts'
import type { ReasonContext } from './context.ts'

const REPLIES = ['REPLY', 'RESULT']
const PROBES = ['ENQUIRE', 'PROBE']
const SIGNS_OF_LIFE = ['REPLY-PENDING', 'ALIVE']
const REFUSALS = ['NACK', 'NAK']

const TRIGGERS: ReadonlySet<number> = new Set([
  Kind.timerEnd,
  Kind.duplicate,
  Kind.packetIn,
  Kind.sendOpen,
  Kind.replied,
  Kind.frameQueued,
])
/** Only a few bursts and changes of state lie between a trigger and the kernel's response. */
const TRIGGER_DISTANCE = 24

function triggerOf(trace: Trace, record: RecordIndex): RecordIndex | undefined {
  let at = trace.cause(record)
  for (let i = 0; i < TRIGGER_DISTANCE && at !== NONE; i++, at = trace.cause(at))
    if (TRIGGERS.has(trace.kind(at))) return at
  return undefined
}

function afterTimeout(context: ReasonContext, packet: Packet, timeout: RecordIndex): void {
  const { trace } = context.lesson
  const { exchange, type, sent, from, isMulticast, isRetransmission } = packet
  const set = trace.span(timeout)
  const grounds = context.silence(exchange, set, timeout)
  // Reminding a slow server is routine, unless the lesson is about it.
  if (grounds.length === 0 && !context.isDrawn(packet)) return
  const timeoutLength = duration(trace.field(set, 'timerSet', 'durationUs') * 1000)
  const within = `within ${timeoutLength}`
  const receiver = isMulticast ? 'a group' : context.name(packet.arrivals[0]?.to ?? from)
  const state = (verb: string, reason: string): void =>
    context.state(
      sent,
      from,
      [`${verb} ${context.label(packet)}`, reason],
      grounds,
      `${verb} ${context.label(packet)} to ${receiver}`,
    )
  if (PROBES.includes(type))
    state('sends', 'it is still waiting for the result, and the server may have crashed')
  else if (!isRetransmission) return
  else if (type === 'DATA') state('resends', `no acknowledgement has come ${within}`)
  else if (
    context
      .packetsIn(exchange)
      .some(
        ({ isReply, arrivals }) => isReply && arrivals.some(({ at, lost }) => !lost && at < sent),
      )
  )
    state('resends', `its call is still not complete after another ${timeoutLength}`)
  else state('resends', `no reply has come ${within}`)
}

/** Returns the packet with which each duplicate is answered. */
function addRetransmissions(context: ReasonContext): Map<RecordIndex, Packet> {
  const { lesson, label, name, state, silence } = context
  const { trace } = lesson
  const answers = new Map<RecordIndex, Packet>()
  const held = new Map(lesson.records('replyHeld').map(({ entity, machine }) => [entity, machine]))
  for (const packet of context.packets) {
    const { exchange, sent, from, type } = packet
    const trigger = exchange === NONE ? undefined : triggerOf(trace, sent)
    if (trigger === undefined) continue
    const [kind, entity] = [trace.kind(trigger), trace.entity(trigger)]
    if (trace.within(entity, EntityType.exchange) !== exchange) continue
    const prompt = context.packetOf(entity)
    const act = `${packet.isRetransmission ? 'resends' : 'sends'} ${label(packet)}`
    if (kind === Kind.duplicate) answers.set(trigger, packet)
    else if (kind === Kind.timerEnd) afterTimeout(context, packet, trigger)
    else if (kind === Kind.frameQueued && held.get(exchange) === context.hostOf(from)) {
      const reason = 'it keeps a reply until the client acknowledges it'
      state(sent, from, [act, reason], silence(exchange, trigger, sent))
    } else if (kind !== Kind.packetIn || !prompt || !packet.isRetransmission) continue
    else if (REFUSALS.includes(prompt.type) && !REFUSALS.includes(type))
      state(
        sent,
        from,
        [act, `${name(prompt.from)} answers that it does not have it`],
        silence(exchange, 0, sent),
      )
    else if (PROBES.includes(prompt.type) && REPLIES.includes(type))
      state(sent, from, [
        'resends its stored reply',
        `it has already executed ${name(prompt.from)}’s request`,
      ])
    else if (prompt.type === 'MOVE-ACK' && type === 'DATA')
      state(sent, from, [act, `${name(prompt.from)} has not acknowledged it`])
  }
  return answers
}

function addDuplicates(context: ReasonContext, answers: ReadonlyMap<RecordIndex, Packet>): void {
  for (const record of context.lesson.recentRecords('duplicate', 'duplicateReply')) {
    const packet = context.packetOf(record.entity)
    if (!packet) continue
    const label = context.label(packet)
    const answer = answers.get(record.index)?.type ?? ''
    const state = (act: string, reason: string): void =>
      context.state(record, record.receiver, [act, reason])
    if (REPLIES.includes(answer))
      state('resends its stored reply', 'it recognises the request as a duplicate')
    else if (!context.isDrawn(packet)) continue
    else if (SIGNS_OF_LIFE.includes(answer))
      state(
        `tells ${context.name(packet.from)} to keep waiting`,
        `it already has this ${label}, but the reply is not ready`,
      )
    else if (answer === 'NACK')
      state(`refuses ${label}`, 'the first copy went to a process that has since died')
    else state('discards a duplicate', `it has already received this ${label}`)
  }
}

/** How long the server's duplicate filter held the reply, if it gave that up before the record `until`. */
function replyKeptNs(
  { lesson, hostOf }: ReasonContext,
  exchange: EntityId,
  server: EntityId,
  until: RecordIndex,
): number | undefined {
  const freed = lesson
    .records('change:alienFor')
    .findLast(
      ({ index, before, entity }) =>
        index < until && before === exchange && hostOf(entity) === hostOf(server),
    )
  if (!freed) return undefined
  const last = lesson
    .records('change:alienState')
    .findLast(({ index, entity }) => index < freed.index && entity === freed.entity)
  return last?.after === 'replied' ? freed.time - last.time : undefined
}

function addUnfilteredCopies(context: ReasonContext): void {
  const { lesson, hostOf } = context
  const forwarded = new Set(lesson.records('forwarded').map(({ entity }) => entity))
  const earlier = new Map<string, RecordIndex>()
  for (const { index, entity, receiver } of lesson.recentRecords('received')) {
    const request = context.requestOf(entity)
    if (!request || forwarded.has(entity)) continue
    // A restarted process has its old name with a new number.
    const key = `${entity} ${lesson.trace.nameOf(receiver).split('#')[0]}`
    const first = earlier.get(key)
    earlier.set(key, index)
    if (first === undefined) continue
    const crash = context.outageBefore(receiver, index)?.at ?? 0
    // The kernel knows only that it delivers the request. The server may still refuse it.
    const act = `takes ${context.label(request)} for a new request`
    const isFiltering = lesson.setup.parameters?.duplicateTable !== 'off'
    const keptNs = isFiltering ? replyKeptNs(context, entity, receiver, index) : undefined
    const reason =
      crash > first && isFiltering
        ? 'its crash erased its record of the first copy'
        : keptNs
          ? `it kept its record of the first copy for only ${duration(keptNs)}`
          : 'it has kept no record of the first copy'
    context.state(index, hostOf(receiver), [act, reason], [Math.max(crash, first)])
  }
}

function failureOf(
  result: SendResultName,
  peer: string | undefined,
  waited: string,
  silentFor: string | undefined,
): string | undefined {
  const server = peer ?? 'the server'
  switch (result) {
    case 'noAnswer':
      return silentFor
        ? `the receiving process${peer ? ` on ${peer}` : ''} has shown no sign of life in the last ${silentFor}`
        : `no reply has come${peer ? ` from ${peer}` : ''} in ${waited}`
    case 'noSuchProcess':
      return `the receiving process${peer ? ` on ${peer}` : ''} does not exist`
    case 'staleBinding':
      return `${server} has restarted, and the call’s binding dates from before the crash`
    case 'serverLost':
      return `${server} no longer knows whether it executed the request`
    default:
      return undefined
  }
}

function addFailures(context: ReasonContext): void {
  const { lesson, hostOf } = context
  const { trace } = lesson
  const forwards = new Map(lesson.records('forwarded').map((each) => [each.entity, each.receiver]))
  const deaths = new Map(lesson.records('processDestroyed').map((each) => [each.entity, each]))
  for (const { index, entity, result, span, time } of lesson.recentRecords('sendClose')) {
    const request = result === 'replied' ? undefined : context.requestOf(entity)
    // A query for a free group identifier hopes for no answer.
    if (!request || request.type === 'GROUP-QUERY') continue
    // A caller that binds anew and repeats its request has not given up.
    const [next] =
      result === 'staleBinding' ? context.work.statedBy(trace.parentOf(entity), index) : []
    if (next?.rule === 'calls again') continue
    const server = forwards.get(entity) ?? sentTo(trace, entity)
    const death = deaths.get(server)
    const isKnown = hostOf(server) !== NONE && death?.reason !== 'moved'
    const peer = isKnown ? context.name(server) : undefined
    // A search that nobody answers ends in the same result as a kernel's refusal.
    const isUnfound = result === 'noSuchProcess' && request.type === 'LOCATE'
    const heard = context
      .packetsIn(entity)
      .flatMap(({ type, arrivals }) => (SIGNS_OF_LIFE.includes(type) ? arrivals : []))
      .findLast(({ at, lost }) => !lost && at < index)
    const reason = failureOf(
      isUnfound ? 'noAnswer' : result,
      peer,
      duration(time - trace.time(span)),
      heard && duration(time - trace.time(heard.at)),
    )
    if (!reason) continue
    const grounds = [
      ...context.silence(entity, span, index),
      result === 'staleBinding' ? context.outageBefore(server, index)?.at : undefined,
      death && death.index < index ? death : undefined,
    ]
    // A question such as DECISION? may be asked again, so only this attempt is over.
    const label = context.label(request)
    const act = `${result === 'noAnswer' && label.includes('?') ? 'times out' : 'gives up'} on ${label}`
    context.work.because(index, entity, act, reason, {
      rule: `${act}: ${result}`,
      restsOn: grounds,
      waitsFor: isKnown ? [hostOf(server)] : [],
      isShared: true,
    })
  }
  for (const { index, entity, result, span } of lesson.recentRecords('moveClose')) {
    const exchange = trace.parentOf(entity)
    if (result !== 'noAnswer' || !context.requestOf(exchange)) continue
    const mover = forwards.get(exchange) ?? sentTo(trace, exchange)
    if (hostOf(mover) === NONE) continue
    const reason = 'its retransmissions have brought no progress'
    const grounds = context.silence(exchange, span, index)
    context.state(index, mover, ['gives up the transfer', reason], grounds)
  }
}

function addGroupSends(context: ReasonContext): void {
  const { lesson, requestOf, packetsIn, isDrawn, name, label, state, silence } = context
  // A sender that collects further replies decides for itself when it has enough, even if one more reply suffices.
  const collected = new Set<EntityId>(lesson.recentRecords('gotReply').map(({ entity }) => entity))
  const partiesOf = (send: EntityId): string =>
    `${lesson.trace.parentOf(send)} ${groupOf(lesson.trace, send)}`
  const collecting = new Set<string>([...collected].map(partiesOf))
  const ends = new Map(
    lesson.recentRecords('sendClose').map(({ entity, index }) => [entity, index]),
  )
  for (const { index, entity, rank, replier } of lesson.recentRecords('replyQueued')) {
    const request = rank === 1 && !collected.has(entity) ? requestOf(entity) : undefined
    if (!request || replier < 0 || groupOf(lesson.trace, entity) === NONE) continue
    const isLate = (ends.get(entity) ?? NONE) < index
    if (!isLate && collecting.has(partiesOf(entity))) continue
    // A lesson hides the replies that only confirm receipt.
    const isAnswer = packetsIn(entity).some((each) => each.isReply && isDrawn(each))
    const member = name(replier) === name(entity) ? 'its own member of the group' : name(replier)
    // Without these words, the reply that hides a loss would be the same as in a run without that loss.
    const dropped = request.arrivals.find(({ at, lost }) => lost === 'lost' && at < index)
    const isResent = packetsIn(entity).some(
      (each) => each !== request && each.type === request.type,
    )
    const despite =
      dropped && isAnswer && !isResent ? `, although the copy for ${name(dropped.to)} was lost` : ''
    const reason = isLate
      ? `it takes ${name(replier)}’s late reply to ${label(request)} for the first reply to this Send`
      : `${member} has ${isAnswer ? 'answered' : 'acknowledged'} ${label(request)}, and a group Send ends at its first reply${despite}`
    state(
      index,
      entity,
      [isLate ? 'stops waiting too soon' : 'stops waiting', reason],
      silence(entity, request.sent, index),
    )
  }
}

export function addExchangeReasons(context: ReasonContext): void {
  addDuplicates(context, addRetransmissions(context))
  addUnfilteredCopies(context)
  addFailures(context)
  addGroupSends(context)
  for (const record of context.lesson.records('orphanEnded')) {
    const request = context.requestOf(record.entity)
    if (!request || record.server < 0) continue
    const reason = `${context.name(record.entity)} has restarted, so nobody waits for the result`
    const crash = context.outageBefore(record.entity, record.index)?.at
    context.state(record, record.server, [`aborts ${context.label(request)}`, reason], [crash])
  }
}
