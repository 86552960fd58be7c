/** Finds every message of a run, with its sender, its destination and its outcome. */

import { cached } from '../../base/cached.ts'
import { countWhile } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind, PACKET_NAMES } from '../../simulation/trace/kinds.ts'
import type { RecordOf } from '../../simulation/trace/named-record.ts'
import { networkOfFrame } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { sentTo } from '../sent-to.ts'
import { isAnswer } from '../wording/names.ts'
import { lostWithReceiver, lostWithSender } from './crashed-frames.ts'
import type { Arrival, LessonRun, Packet } from './description.ts'
import { PacketFields } from './packet-fields.ts'
import { indexesOf, indexesSince, programsOf } from './records.ts'
import { pushTo } from './sorted.ts'

const GROUP_BIT = 0x8000

export const hostOf = (trace: Trace, entity: EntityId): EntityId =>
  entity < 0 ? NONE : trace.within(entity, EntityType.host)

export function ofKind(trace: Trace, entity: EntityId, kind: number): RecordIndex[] {
  return entity === NONE ? [] : trace.recordsOf(entity).filter((i) => trace.kind(i) === kind)
}

export const firstOf = (trace: Trace, entity: EntityId, kind: number): RecordIndex =>
  ofKind(trace, entity, kind)[0] ?? NONE

/** The nearest of a record's causes that has one of these kinds, or NONE. */
export function causeAmong(
  trace: Trace,
  record: RecordIndex,
  kinds: readonly number[],
): RecordIndex {
  let at = trace.cause(record)
  while (at !== NONE && !kinds.includes(trace.kind(at))) at = trace.cause(at)
  return at
}

/** A frame's attempts, including those that collide. */
export const transmissionsOf = (trace: Trace, frame: EntityId): RecordIndex[] =>
  trace
    .childrenOf(frame)
    .filter((child) => trace.typeOf(child) === EntityType.attempt)
    .flatMap((attempt) => ofKind(trace, attempt, Kind.transmitOpen))

/** A frame's records of one kind at one receiver. */
export const recordsAt = (
  trace: Trace,
  frame: EntityId,
  type: 'accepted' | 'handed' | 'packetIn',
  host: EntityId,
): RecordIndex[] =>
  ofKind(trace, frame, Kind[type]).filter((i) => trace.field(i, type, 'receiver') === host)

/** Other exchanges, such as GetPid, carry no message. */
export function requestOf(run: LessonRun, exchange: EntityId): PacketFields {
  const [open] = ofKind(run.trace, exchange, Kind.sendOpen)
  const hasMessage = open !== undefined && run.trace.localName(exchange).startsWith('send')
  return new PacketFields(
    run,
    hasMessage ? run.trace.field(open, 'sendOpen', 'contents') : undefined,
  )
}

type Contents = Pick<
  Packet,
  'exchange' | 'code' | 'request' | 'program' | 'value' | 'text' | 'field'
>

function contents(
  run: LessonRun,
  exchange: EntityId,
  fields: PacketFields,
  request = requestOf(run, exchange),
): Contents {
  return {
    exchange,
    code: fields.code,
    request: request.code,
    program: programsOf(run.trace).get(run.trace.within(exchange, EntityType.process)) ?? '',
    value: fields.number('value') | 0,
    text: fields.text,
    field: (name, word) => fields.number(name, word),
  }
}

const OUTCOMES = [
  'accepted',
  'packetIn',
  'ignored',
  'overrun',
  'damaged',
  'lost',
  'frameHeld',
] as const
const OUTCOME_KINDS: ReadonlySet<number> = new Set(OUTCOMES.map((type) => Kind[type]))

function lossOf(record: RecordOf<(typeof OUTCOMES)[number]>): string | undefined {
  if (record.type === 'lost' && record.reason === 'cut') return 'cut off'
  if (record.type === 'lost') return record.reason === 'powerOff' ? 'host down' : 'lost'
  if (record.type === 'frameHeld') return 'held'
  return record.type === 'overrun' || record.type === 'damaged' ? record.type : undefined
}

/** The hosts that are attached to several networks. Only they relay frames. */
const gatewaysOf = cached(({ networks = [] }: LessonRun['setup']): ReadonlySet<EntityId> => {
  const hosts = networks.flatMap(({ attachments }) => attachments.map(({ host }) => host))
  return new Set(hosts.filter((host, i) => hosts.indexOf(host) < i))
})

/** A bridge relays broadcasts that its own kernel ignores. */
const isRelayedBy = (trace: Trace, frame: EntityId, host: EntityId): boolean =>
  trace.find(trace.nameOf(frame).replace(/\.\d+$/, `-via-${trace.nameOf(host)}.1`)) !== NONE

/** The outcome at each host that did not discard the frame as addressed to another host. */
export function outcomes(
  { trace, setup }: LessonRun,
  frame: EntityId,
  addressee?: EntityId,
): Arrival<EntityId>[] {
  const byHost = new Map<EntityId, Arrival<EntityId>>()
  const delivered = new Set<EntityId>()
  const copies: Arrival<EntityId>[] = []
  const cuts = indexesOf(trace, 'isolated')
  for (const at of trace.recordsOf(frame)) {
    if (!OUTCOME_KINDS.has(trace.kind(at))) continue
    const record = trace.read(at, OUTCOMES)
    const { type, receiver: to } = record
    if (type === 'ignored') {
      const { reason } = record
      if (gatewaysOf(setup).has(to) && isRelayedBy(trace, frame, to)) continue
      if (to === addressee && reason === 'notMine') byHost.set(to, { to, at, lost: 'ignored' })
      else if (reason === 'notMine' || reason === 'noMember') byHost.delete(to)
      else if (reason === 'checksum') byHost.set(to, { to, at, lost: 'damaged' })
    } else if (delivered.has(to)) {
      if (type === 'packetIn') copies.push({ to, at })
    } else if (to >= 0) {
      const held = byHost.get(to)?.at ?? at
      const isCut = type === 'packetIn' && cuts.some((each) => held < each && each < at)
      byHost.set(to, isCut ? { to, at: held, delivered: at } : { to, at, lost: lossOf(record) })
      if (type === 'packetIn') delivered.add(to)
    }
  }
  return [...byHost.values(), ...copies.filter(({ to }) => byHost.has(to))]
}

/** A unicast is broadcast while its destination's address is unknown: losses elsewhere do not count. */
function unicastOutcomes(
  run: LessonRun,
  queued: RecordIndex,
  all: Arrival<EntityId>[],
  addressee: EntityId,
): Arrival<EntityId>[] {
  const { trace } = run
  const frame = trace.entity(queued)
  const to = nextHop(run, frame, addressee)
  // The run may end before a bystander ignores the frame that its interface has accepted.
  const isBystander = (each: Arrival<EntityId>): boolean =>
    to !== NONE && each.to !== to && trace.kind(each.at) === Kind.accepted
  const delivered = all.filter((each) => !each.lost && !isBystander(each))
  if (delivered.length > 0) return delivered
  if (to === NONE) return all
  const done = trace.closeOf(queued)
  const wasReceived = ofKind(trace, frame, Kind.ignored).some(
    (i) => trace.field(i, 'ignored', 'receiver') === to,
  )
  return [
    all.find((each) => each.to === to) ?? { to, at: done, lost: wasReceived ? 'ignored' : 'lost' },
  ]
}

/** A frame for a host on another network ends at whichever gateway takes it. */
function nextHop({ trace, setup }: LessonRun, frame: EntityId, to: EntityId): EntityId {
  if (!setup.networks) return to
  return networkOfFrame(trace, setup, frame).attachments.some(({ host }) => host === to) ? to : NONE
}

/** Maps a host to its process that takes part in the exchange. */
function endpoints(trace: Trace, exchange: EntityId): (host: EntityId) => EntityId {
  const parties = [
    trace.within(exchange, EntityType.process),
    ...ofKind(trace, exchange, Kind.received).map((i) => trace.field(i, 'received', 'receiver')),
    sentTo(trace, exchange),
  ]
  return (host) => parties.find((party) => hostOf(trace, party) === host) ?? host
}

/** V's addresses are in its bytes; other protocols record theirs, and the frame's name gives the type. */
function envelopeOf(
  trace: Trace,
  frame: EntityId,
): { sender: EntityId; to: EntityId | undefined; type: string } | undefined {
  const [record] = ofKind(trace, frame, Kind.frameAddressed)
  if (record === undefined) return undefined
  const type = trace.localName(frame).replace(/(-via-.*)?\.\d+$/, '')
  const { sender, receiver } = trace.read(record, 'frameAddressed')
  return { sender, to: receiver < 0 ? undefined : receiver, type }
}

/** How often a server on a host has answered the exchange before a record, even across restarts. A group's members count separately. */
function repliesBefore(trace: Trace, exchange: EntityId, host: EntityId, at: RecordIndex): number {
  const servers = ofKind(trace, exchange, Kind.replied)
    .flatMap((i) => (i < at ? trace.field(i, 'replied', 'replier') : []))
    .filter((replier) => hostOf(trace, replier) === host)
    .map((replier) => trace.localName(replier).split('#')[0])
  return Math.max(0, ...servers.map((name) => servers.filter((each) => each === name).length))
}

type Exchange = readonly [request: PacketFields, processOn: (host: EntityId) => EntityId]

/** An exchange that waits has thousands of frames and records, so it is read only once. */
function exchangeReader(run: LessonRun): (exchange: EntityId) => Exchange {
  const known = new Map<EntityId, Exchange>()
  return (exchange) => {
    if (!known.has(exchange))
      known.set(exchange, [requestOf(run, exchange), endpoints(run.trace, exchange)])
    return known.get(exchange) as Exchange
  }
}

function hostsByAddress({ setup }: LessonRun): Map<number, EntityId> {
  return new Map(
    setup.hosts.map((host) => [Number.parseInt(host.address.replaceAll('-', ''), 16), host.entity]),
  )
}

/** An identifier begins with the number of its process's machine, as that machine's address ends with it. */
const HOST_NUMBERS = 0x10000

/** A frame for a process that has never sent anything, and that nobody takes, is lost only at that process's machine. */
function atHomeOf(
  pid: number,
  all: Arrival<EntityId>[],
  byAddress: ReadonlyMap<number, EntityId>,
): Arrival<EntityId>[] {
  if (all.length < 2 || all.some(({ lost }) => !lost)) return all
  const [, home] =
    [...byAddress].find(([address]) => address % HOST_NUMBERS === Math.floor(pid / HOST_NUMBERS)) ??
    []
  const own = all.filter(({ to }) => to === home)
  return own.length > 0 ? own : all
}

interface Sending {
  readonly queued: RecordIndex
  readonly sender: EntityId
}

/** A process's machine is the one from which it sends next, unless it migrates there only later. Otherwise it is the one from which it sent last. */
function machineAt(
  trace: Trace,
  at: RecordIndex,
  all: readonly Sending[] = [],
): EntityId | undefined {
  const earlier = countWhile(all, ({ queued }) => queued < at)
  const next = all[earlier]
  const movesLater = indexesOf(trace, 'guestThawed').some(
    (i) => next && at < i && i < next.queued && hostOf(trace, trace.entity(i)) === next.sender,
  )
  return (next && !movesLater ? next : all[earlier - 1])?.sender
}

function framePackets(run: LessonRun): Packet[] {
  const { trace, setup } = run
  const byAddress = hostsByAddress(run)
  const byPid = new Map<number, Sending[]>()
  const frames = indexesSince(run, 'frameQueued').map((queued) => {
    const entity = trace.entity(queued)
    const [out] = ofKind(trace, entity, Kind.packetOut).map((i) => trace.read(i, 'packetOut'))
    const fields = new PacketFields(run, out?.contents)
    const envelope = envelopeOf(trace, entity)
    const sender = envelope?.sender ?? byAddress.get(fields.number('from')) ?? hostOf(trace, entity)
    if (out !== undefined && !envelope)
      pushTo(byPid, fields.number('from process'), { queued, sender })
    return { queued, entity, out, fields, sender, envelope }
  })
  const readExchange = exchangeReader(run)
  const seen = new Set<string>()
  // Each transfer within an exchange numbers its packets from zero.
  const moves = new Map<EntityId, RecordIndex[]>()
  for (const i of indexesOf(trace, 'moveOpen')) pushTo(moves, trace.parentOf(trace.entity(i)), i)
  return frames.map(({ queued, entity, out, fields, sender, envelope }) => {
    const exchange = trace.within(entity, EntityType.exchange)
    const type = envelope?.type ?? out?.packetType ?? 'FRAME'
    const pid = fields.number('to process')
    const addressee = envelope ? envelope.to : byAddress.get(fields.number('to'))
    const isMulticast =
      out !== undefined && addressee === undefined && (pid === 0 || (pid & GROUP_BIT) !== 0)
    // An eavesdropper's copy is not a delivery.
    const local = setup.networks && addressee !== undefined ? nextHop(run, entity, addressee) : NONE
    const all = outcomes(run, entity, envelope?.to)
      .filter(({ to }) => to === (envelope?.to ?? (local === NONE ? to : local)))
      .map((arrival) => lostWithReceiver(run, arrival) ?? arrival)
    const to =
      addressee ??
      machineAt(trace, queued, byPid.get(pid)) ??
      hostOf(trace, sentTo(trace, exchange))
    const known =
      all.length > 0 ? all : lostWithSender(run, queued, sender, isMulticast ? NONE : to)
    const meant = to === NONE && !isMulticast ? atHomeOf(pid, known, byAddress) : known
    const arrivals = isMulticast ? known : unicastOutcomes(run, queued, meant, to)
    const identity = [
      trace.parentOf(entity),
      type,
      [sender, type === 'REPLY' && fields.number('from process')],
      addressee !== undefined && pid & GROUP_BIT ? addressee : pid,
      fields.number('offset'),
      type !== 'SEND' && countWhile(moves.get(exchange) ?? [], (at) => at < queued),
      // A server that executes a request again sends a new reply.
      type === 'REPLY' && repliesBefore(trace, exchange, sender, queued),
      type === 'SEND' ? fields.forwards : fields.number('argument'),
      envelope && fields.number('sequence'),
      // A gateway sends one broadcast or update on each of its networks.
      setup.networks && networkOfFrame(trace, setup, entity).name,
    ].join()
    const isRetransmission = out !== undefined && seen.has(identity)
    seen.add(identity)
    const [request, processOn] = readExchange(exchange)
    return Object.assign(contents(run, exchange, fields, request), {
      entity,
      sent: out?.index ?? queued,
      type,
      isReply:
        out !== undefined &&
        (isAnswer(PACKET_NAMES.indexOf(out.packetType)) || /(ACK|REPLY)$/.test(type)),
      isMulticast,
      isRetransmission,
      from: processOn(sender),
      arrivals: arrivals.map((arrival) => ({ ...arrival, to: processOn(arrival.to) })),
    })
  })
}

function localPackets(run: LessonRun): Packet[] {
  const { trace } = run
  const packets: Packet[] = []
  for (const open of indexesSince(run, 'sendOpen')) {
    const entity = trace.entity(open)
    const client = trace.within(entity, EntityType.process)
    const add = (
      sent: RecordIndex,
      from: EntityId,
      to: EntityId,
      at: RecordIndex,
      isReply: boolean,
    ): void => {
      if (hostOf(trace, from) !== hostOf(trace, to) || trace.typeOf(from) !== EntityType.process)
        return
      const fields = isReply
        ? new PacketFields(run, trace.field(sent, 'replied', 'contents'))
        : requestOf(run, entity)
      packets.push(
        Object.assign(contents(run, entity, fields), {
          entity,
          sent,
          from,
          isReply,
          type: isReply ? 'REPLY' : 'SEND',
          isMulticast: false,
          isRetransmission: false,
          arrivals: [{ to, at }],
        }),
      )
    }
    let sender = { at: open, process: client }
    for (const i of trace.recordsOf(entity)) {
      const kind = trace.kind(i)
      if (kind === Kind.forwarded)
        sender = { at: i, process: trace.field(i, 'forwarded', 'forwarder') }
      else if (kind === Kind.received)
        add(sender.at, sender.process, trace.field(i, 'received', 'receiver'), i, false)
      else if (kind === Kind.replied)
        add(i, trace.field(i, 'replied', 'replier'), client, Math.max(i, trace.closeOf(open)), true)
    }
  }
  return packets
}

export function packetsOf(run: LessonRun): Packet[] {
  // A protocol's messages have no bytes, and its own description draws them.
  if (run.setup.protocol) return []
  return [...framePackets(run), ...localPackets(run)].sort((a, b) => a.sent - b.sent)
}
