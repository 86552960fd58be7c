/** Inside a frame: from its arrival at the sender's interface until its last bit has left the cable. */

import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import type { RecordOf } from '../../simulation/trace/named-record.ts'
import { networkOfFrame } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { stripOf } from '../inspector/frame-contents.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { machineName } from '../lesson/work.ts'
import { type Stretch, timeMapOf } from '../sandbox/time-map.ts'
import type { TimeRange } from '../timeline/track.ts'
import { acrossNs } from '../wire/signal.ts'
import { onNetwork } from '../wire/signals.ts'
import { count } from '../wording/numbers.ts'
import { chartOf, waitsAmong } from './chart.ts'
import { joinClauses } from './clauses.ts'
import { frameClauses, rivalOf } from './frame-events.ts'
import { type Level, levelName } from './level.ts'
import { carriedLook, messageOf } from './message.ts'

const SECONDS = { transmissions: 4, shortest: 1.5, wait: 1, passing: 0.2 }
/** The axis folds what lasts longer than a slot, and than this many crossings of the cable. */
const CROSSINGS = 10
const AT_TAPS: readonly number[] = [Kind.accepted, Kind.overrun, Kind.damaged, Kind.lost]

/** A frame that is never transmitted has no record that names its sender, so the kernel's work for it decides. */
function senderOf(trace: Trace, queued: RecordIndex, open: RecordIndex | undefined): EntityId {
  if (open !== undefined) return trace.field(open, 'transmitOpen', 'sender')
  const frame = trace.entity(queued)
  const cause = trace.cause(trace.recordsOf(frame)[0] ?? queued)
  const isKernel = cause !== NONE && trace.kind(cause) === Kind.burstClose
  return trace.within(isKernel ? trace.entity(cause) : frame, EntityType.host)
}

const endsSent = (trace: Trace, done: RecordIndex): boolean =>
  trace.field(done, 'frameDone', 'outcome') === 'sent'

function fieldsOf(model: LessonModel, frame: EntityId, queued: RecordIndex): Level['fields'] {
  const { trace, setup } = model
  const strip = stripOf({ trace, setup, prefix: queued + 1, time: trace.time(queued) }, frame)
  const payload = count(trace.field(queued, 'frameQueued', 'bytes'), 'byte')
  const fields = (strip?.fields ?? []).map(({ name, value }) => {
    const host = setup.hosts.find(({ address }) => address === value)
    return [name, host ? `${value} (${machineName(model, host.entity)})` : value] as const
  })
  return [['payload', payload], ...fields]
}

/** The last attempt, as a message from its first bit until each tap has all of it. */
function trafficOf(
  model: LessonModel,
  at: RecordIndex | undefined,
  outcomes: readonly RecordOf<'accepted' | 'overrun' | 'damaged' | 'lost'>[],
): Item[] {
  if (at === undefined) return []
  const { trace, cards } = model
  const node = cards.find(({ host }) => host === trace.field(at, 'transmitOpen', 'sender'))
  const arrivals = outcomes.flatMap(({ type, index, receiver }) => {
    const to = cards.find(({ host }) => host === receiver)
    return to ? { to, at: index, lost: type === 'accepted' ? undefined : type } : []
  })
  if (!node || arrivals.length === 0) return []
  const { label, tone, entity = NONE } = carriedLook(model, at, at + 1)
  const end = Math.max(...arrivals.map((each) => each.at))
  return [{ type: 'message', at, end, node, label, tone, entity, arrivals }]
}

/** The axis folds the time between these. Beside a whole transmission a collision would be a hairline, so that is folded too. */
function unfoldedInstants(
  life: TimeRange,
  attempts: readonly TimeRange[],
  collides: boolean,
  { gapBits, bitNs }: { readonly gapBits: number; readonly bitNs: number },
): number[] {
  // No fold may shorten the silence before an attempt, or hide the signal that precedes it.
  const starts = [
    ...attempts.map(({ from }) => from),
    ...(attempts.length > 0 ? [] : [life.to]),
  ].flatMap((from) => [Math.max(life.from, from - gapBits * bitNs), from])
  return [life.from, ...starts, ...(collides ? [...attempts.map(({ to }) => to), life.to] : [])]
}

/** Undefined for anything that is not a frame on an Ethernet. */
export function frameLevel(model: LessonModel, name: string): Level | undefined {
  const { trace, setup } = model
  const frame = trace.find(name)
  if (frame === NONE || setup.protocol || trace.typeOf(frame) !== EntityType.frame) return undefined
  const network = networkOfFrame(trace, setup, frame)
  const records = [frame, ...trace.childrenOf(frame)].flatMap((each) => trace.recordsOf(each))
  const ofKind = (...kinds: readonly number[]): RecordIndex[] =>
    records.filter((at) => kinds.includes(trace.kind(at)))
  const [queued] = ofKind(Kind.frameQueued)
  if (queued === undefined || network.kind !== 'bus') return undefined
  const timeOf = (at: RecordIndex): number => trace.time(Math.min(at, trace.length - 1))
  const rangeOf = (at: RecordIndex): TimeRange => ({
    from: timeOf(at),
    to: timeOf(trace.closeOf(at)),
  })
  const opens = ofKind(Kind.transmitOpen)
  const sender = senderOf(trace, queued, opens[0])
  const { from, to: done } = rangeOf(queued)
  // A collision damages the frame at every tap, but the next attempt makes up for that.
  const last = trace.closeOf(opens.at(-1) ?? queued)
  const outcomes = ofKind(...AT_TAPS)
    .filter((at) => at > (opens.at(-1) ?? queued))
    .map((at) => trace.read(at, ['accepted', 'overrun', 'damaged', 'lost']))
    .filter((each) => each.type !== 'damaged' || each.index > last)
  const passed = Math.min(timeOf(NONE), Math.ceil(done + acrossNs(network)))
  const to = Math.max(passed, ...outcomes.map(({ time }) => time))
  const rivals = ofKind(Kind.collision).map((at) => rivalOf(trace, at))
  const parties = [sender, ...rivals, ...outcomes.map(({ receiver }) => receiver)]
  const slotNs = network.slotBits * network.bitNs
  const seconds = Math.max(SECONDS.shortest, SECONDS.transmissions / opens.length)
  const stretches = opens.map((at): Stretch => ({ ...rangeOf(at), seconds }))
  const instants = unfoldedInstants({ from, to: done }, stretches, rivals.length > 0, network)
  const fields = fieldsOf(model, frame, queued)
  const address = fields?.find(([label]) => label === 'to')?.[1] ?? ''
  const isSent = ofKind(Kind.frameDone).some((at) => endsSent(trace, at))
  const told = [
    ...records.filter((at) => ![...AT_TAPS, Kind.tally].includes(trace.kind(at))),
    ...(isSent && outcomes.length === 0 ? ofKind(Kind.tally).filter((at) => at > last) : []),
    ...outcomes.map(({ index }) => index),
  ]
  return {
    kind: 'frame',
    name: levelName('frame', name),
    label: 'the frame',
    title: `A frame from ${machineName(model, sender)}`,
    about:
      'The machines share one cable. A sender waits until it is quiet, and tries again if another signal collides with its own.',
    lesson: 'ethernet-collision',
    from,
    to,
    hasEnded: trace.closeOf(queued) !== NONE,
    hosts: [...new Set(parties)].filter((host) => host >= 0 && host !== NONE),
    outer: messageOf(model, frame) ?? model.levels?.ofPacket(frame),
    events: joinClauses(
      trace,
      frameClauses(model, { cable: network, frame, sender, address }, told),
      to - from,
    ),
    fields,
    waits: waitsAmong(instants, Math.max(slotNs, CROSSINGS * acrossNs(network))),
    inner: () => undefined,
    chart: () => ({ ...chartOf(model, [], []), setup: onNetwork(setup, network) }),
    traffic: () => trafficOf(model, opens.at(-1), outcomes),
    pace: () =>
      timeMapOf([from, to], stretches, (_, start) =>
        start < done ? SECONDS.wait : SECONDS.passing,
      ),
  }
}
