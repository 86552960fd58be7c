/** Dispatches V's packets by type. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import {
  DATAGRAM_TYPES,
  type DatagramType,
  IgnoreReason,
  type PacketTypeName,
} from '../../trace/kinds.ts'
import { onGroupHere, onGroupQuery } from '../groups/membership.ts'
import type { Kernel } from '../kernel.ts'
import { noteResumedElsewhere } from '../migration/environments.ts'
import { onHere } from '../migration/rebinding.ts'
import { onControl } from '../process/control-remote.ts'
import { onDestroy, onDestroyed } from '../process/destroy-remote.ts'
import { isGroup, logicalHostOf } from '../process/pid.ts'
import { onData, onMoveAck, onMoveFrom, onMovePending } from './data-in.ts'
import { onDatagram } from './datagrams.ts'
import { onForward } from './forward.ts'
import { answerGetPid, gotPid } from './naming.ts'
import { noteIncarnation } from './orphans.ts'
import { ignore, type Packet, packetOf } from './packets.ts'
import { onEnquire, onNack, onReply, onReplyPending, onSend } from './send.ts'

export function onPacket(kernel: Kernel, frame: Frame): void {
  const packet = packetOf(frame)
  learn(kernel, frame, packet)
  if (
    packet.type !== 'GETPID' &&
    packet.type !== 'HERE' &&
    !isGroup(packet.to) &&
    !kernel.isLocal(packet.to)
  )
    return ignore(kernel, frame, IgnoreReason.notMine)
  on[packet.type]?.(kernel, packet, frame)
}

/** Handles a packet between two local processes, which reveals nothing about addresses. */
export function loopedBack(kernel: Kernel, frame: Frame): void {
  const packet = packetOf(frame)
  on[packet.type]?.(kernel, packet, frame)
}

/** Every packet reveals its sender's address and incarnation. An existing binding is left unchanged. */
function learn(kernel: Kernel, frame: Frame, packet: Packet): void {
  const logicalHost = logicalHostOf(packet.from)
  kernel.addresses.set(logicalHost, frame.from)
  noteResumedElsewhere(kernel, logicalHost)
  if (!kernel.bindings.has(logicalHost)) kernel.bindings.set(logicalHost, packet.boot)
  noteIncarnation(kernel, logicalHost, packet.boot)
}

type Handler = (kernel: Kernel, packet: Packet, frame: Frame) => void

const on: Readonly<Partial<Record<PacketTypeName, Handler>>> = {
  ...(Object.fromEntries(DATAGRAM_TYPES.map((type) => [type, onDatagram])) as Record<
    DatagramType,
    Handler
  >),
  SEND: onSend,
  REPLY: onReply,
  REPLY_PENDING: onReplyPending,
  NACK: onNack,
  GETPID: answerGetPid,
  GETPID_REPLY: gotPid,
  ENQUIRE: onEnquire,
  ALIVE: onReplyPending,
  DESTROY: onDestroy,
  DESTROYED: onDestroyed,
  DATA: onData,
  MOVE_ACK: onMoveAck,
  MOVE_FROM: onMoveFrom,
  MOVE_PENDING: onMovePending,
  FORWARD: onForward,
  GROUP_QUERY: onGroupQuery,
  GROUP_HERE: onGroupHere,
  SUSPEND: onControl,
  RESUME: onControl,
  QUERY: onControl,
  HERE: onHere,
}
