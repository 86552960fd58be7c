import { EntityType } from '../../trace/entities.ts'
import { DATAGRAM_TYPES, Kind, PacketType } from '../../trace/kinds.ts'
import { type EntityId, NONE } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { sentTo } from './sent-to.ts'
import { receiverOf } from './stage-index.ts'
import type { StageWave } from './stage-model.ts'
import { packetTypeOf } from './waves.ts'

/** These requests have the same destination as their exchange. */
const TO_ONE: readonly number[] = [
  PacketType.SEND,
  PacketType.ENQUIRE,
  PacketType.DESTROY,
  PacketType.SUSPEND,
  PacketType.RESUME,
  PacketType.QUERY,
]

/** A move's packets travel to or from the requester, depending on whether the data is written or read. */
const OF_A_MOVE: ReadonlySet<number> = new Set([
  PacketType.DATA,
  PacketType.MOVE_ACK,
  PacketType.MOVE_FROM,
  PacketType.MOVE_PENDING,
])

const ONE_WAY: ReadonlySet<number> = new Set(DATAGRAM_TYPES.map((type) => PacketType[type]))

/** Whether a frame's destination address matches a host's interface. */
export function addressedTo(trace: Trace, wave: StageWave, host: EntityId): boolean {
  const type = packetTypeOf(trace, wave.frame)
  if (type === PacketType.GETPID) return true
  if (TO_ONE.includes(type)) {
    const destination = sentTo(trace, wave.frame)
    if (destination !== NONE && trace.typeOf(destination) !== EntityType.group)
      return trace.within(destination, EntityType.host) === host
    return meansHost(trace, wave.frame, host)
  }
  if (type === PacketType.GROUP_QUERY) return meansHost(trace, wave.frame, host)
  if (ONE_WAY.has(type) || OF_A_MOVE.has(type)) return meansHost(trace, wave.frame, host)
  const asker = trace.within(wave.frame, EntityType.host)
  return asker !== NONE && type !== 0 ? asker === host : meansHost(trace, wave.frame, host)
}

/** Finds the addressees, of a multicast for example, from the records of the frame's arrival or loss at each tap. */
function meansHost(trace: Trace, frame: EntityId, host: EntityId): boolean {
  return trace.recordsOf(frame).some((record) => {
    const kind = trace.kind(record)
    const atTap = kind === Kind.accepted || kind === Kind.overrun || kind === Kind.damaged
    return (atTap || kind === Kind.lost) && receiverOf(trace, record) === host
  })
}
