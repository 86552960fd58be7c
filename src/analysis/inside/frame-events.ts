/** What happens to a frame, in sentences. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { CableSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { LessonModel } from '../lesson/model.ts'
import { machineName } from '../lesson/work.ts'
import { DAMAGED, LOST } from '../wording/frame-fates.ts'
import { count, roughLength } from '../wording/numbers.ts'
import type { Clause } from './clauses.ts'

/** The machine whose signal a sender has detected, or NONE. */
export function rivalOf(trace: Trace, collision: RecordIndex): EntityId {
  const other = trace.because(collision)
  const isKnown = other !== NONE && trace.kind(other) === Kind.transmitOpen
  return isKnown ? trace.field(other, 'transmitOpen', 'sender') : NONE
}

interface Sending {
  readonly cable: CableSetup
  readonly frame: EntityId
  readonly sender: EntityId
  /** The destination in the frame's header. */
  readonly address: string
}

/** On the 10 Mb Ethernet, and on the 3 Mb one. */
const BROADCAST = /^(FF(-FF){5}|00)$/i

/** Why more than one machine may take the frame, as the end of a sentence. */
function whyShared({ trace, setup }: LessonModel, { frame, sender, address }: Sending): string {
  if (!BROADCAST.test(address))
    return setup.groups?.some((group) => group.address === address) ? ', which is a multicast' : ''
  const exchange = trace.parentOf(frame)
  const isToProcess = (at: RecordIndex): boolean => {
    const to = trace.kind(at) === Kind.sendOpen ? trace.field(at, 'sendOpen', 'destination') : -1
    return to >= 0 && trace.typeOf(to) === EntityType.process
  }
  return trace.within(exchange, EntityType.host) === sender &&
    trace.recordsOf(exchange).some(isToProcess)
    ? '. It is a broadcast, because the sender does not know the receiver’s Ethernet address'
    : ', which is a broadcast'
}

/** Says for whom a shared frame is, if the other kernels that receive it have no such process. */
function deliveryOf(model: LessonModel, { frame }: Sending): string {
  const records = model.trace.recordsOf(frame).map((at) => model.trace.read(at))
  const others = records.flatMap((each) =>
    each.type === 'ignored' && ['noSuchProcess', 'notMine'].includes(each.reason)
      ? each.receiver
      : [],
  )
  const [taker, ...further] = records.flatMap((each) =>
    each.type === 'packetIn' && !others.includes(each.receiver) ? each.receiver : [],
  )
  const isDrawn = model.traffic.all.some(
    ({ entity, arrivals }) =>
      entity === frame && arrivals.some(({ to, lost }) => to.host === taker && !lost),
  )
  return taker !== undefined && isDrawn && further.length === 0 && others.length > 0
    ? ` Its message is delivered only to ${machineName(model, taker)}, and every other kernel discards it.`
    : ''
}

/** The first attempt is told in full, and each later one in one sentence. `backoffs` are those so far, in slots. */
function sentenceOf(
  model: LessonModel,
  sending: Sending,
  at: RecordIndex,
  backoffs: readonly number[],
): Clause['say'] | undefined {
  const { trace } = model
  const { cable } = sending
  const record = trace.read(at)
  const isFirst = backoffs.length === 0
  const attempt = `attempt ${backoffs.length + 1}, after a backoff of ${count(backoffs.at(-1) ?? 0, 'slot')}`
  switch (record.type) {
    case 'deferOpen':
      if (!isFirst) return undefined
      return (who) =>
        `${who} defers until the cable has been quiet for ${roughLength(cable.gapBits * cable.bitNs)}.`
    case 'transmitOpen':
      if (isFirst) return (who) => `${who} begins to transmit ${count(record.bits, 'bit')}.`
      if (trace.recordsOf(record.entity).some((each) => trace.kind(each) === Kind.collision))
        return undefined
      return (who) => `${who} begins ${attempt}.`
    case 'collision': {
      const rival = rivalOf(trace, at)
      const other = rival === NONE ? '' : ` with ${machineName(model, rival)}’s signal`
      if (isFirst) return (who) => `${who} detects a collision${other}, and jams.`
      return (who) => `In ${attempt}, ${who} detects a collision${other}.`
    }
    case 'backoffOpen':
      if (!isFirst) return undefined
      return (who) =>
        `${who} backs off for a random number of slots, each of ${roughLength(cable.slotBits * cable.bitNs)}.`
    case 'transmitClose':
      if (record.outcome !== 'whole') return undefined
      return (who) => `The last bit leaves ${who} after ${roughLength(record.bits * cable.bitNs)}.`
    case 'frameDone':
      if (record.outcome === 'sent') return undefined
      return (who) =>
        record.outcome === 'abandoned'
          ? `${who} gives up, and drops the frame.`
          : `${who} crashes, and the frame is lost.`
    case 'tally':
      return () => 'No machine on this cable takes the frame.'
    case 'accepted':
      return (who, form) =>
        `${who} ${form('has', 'have')} received the frame${whyShared(model, sending)}.${deliveryOf(model, sending)}`
    case 'overrun':
      return (who, form) => `${who} ${form('has', 'have')} no free buffer for the frame.`
    case 'damaged':
      return (who) => `The frame is damaged at ${who}: ${DAMAGED[record.reason]}.`
    case 'lost':
      return (who) =>
        `The frame ${record.receiver < 0 ? 'is lost' : `does not reach ${who}`}: ${LOST[record.reason]}.`
    default:
      return undefined
  }
}

export function frameClauses(
  model: LessonModel,
  sending: Sending,
  records: readonly RecordIndex[],
): Clause[] {
  const backoffs = records
    .map((at) => model.trace.read(at))
    .filter((each) => each.type === 'backoffOpen')
  return records.flatMap((at) => {
    const record = model.trace.read(at)
    const host = 'receiver' in record && record.receiver >= 0 ? record.receiver : sending.sender
    const slots = backoffs.filter(({ index }) => index < at).map((each) => each.slots)
    const say = sentenceOf(model, sending, at, slots)
    return say ? { at, host: machineName(model, host), say } : []
  })
}
