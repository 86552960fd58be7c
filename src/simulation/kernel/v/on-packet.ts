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
import { onWhere } from '../migration/emigrants.ts'
import { noteResumedElsewhere } from '../migration/environments.ts'
import { onHere } from '../migration/rebinding.ts'
import { onControl } from '../process/control-remote.ts'
import { onDestroy, onDestroyed, refuseDestroy } from '../process/destroy-remote.ts'
import { isGroup, logicalHostOf } from '../process/pid.ts'
import { onData, onMoveAck, onMoveFrom, onMovePending, refuseData, refuseMove } from './data-in.ts'
import { onDatagram } from './datagrams.ts'
import { onForward } from './forward.ts'
import { nack } from './nack.ts'
import { answerGetPid, gotPid } from './naming.ts'
import { noteIncarnation } from './orphans.ts'
import { ignore, NackReason, type Packet, packetOf } from './packets.ts'
import { onEnquire, onNack, onReply, onReplyPending, onSend, refuseEnquiry } from './send.ts'

export function onPacket(kernel: Kernel, frame: Frame): void {
  const packet = packetOf(frame)
  learn(kernel, frame, packet)
  const { to, type } = packet
  if (isGroup(to) || kernel.isLocal(to) || TO_ALL.includes(type)) dispatch(kernel, packet, frame)
  else ignore(kernel, frame, IgnoreReason.notMine)
}

const TO_ALL: readonly PacketTypeName[] = ['GETPID', 'HERE', 'WHERE']

/** Handles a packet between two local processes, which reveals nothing about addresses. */
export function loopedBack(kernel: Kernel, frame: Frame): void {
  dispatch(kernel, packetOf(frame), frame)
}

/** A process has the same identifier after a reboot, so no handler in `on` may see a packet for an earlier boot. */
function dispatch(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { type, to, boundTo } = packet
  if (boundTo === 0 || boundTo === kernel.bootOf(to)) on[type]?.(kernel, packet, frame)
  else (refuse[type] ?? ignoreStale)(kernel, packet, frame)
}

/** Every packet reveals its sender's address and incarnation. An existing binding is left unchanged. */
function learn(kernel: Kernel, frame: Frame, packet: Packet): void {
  const logicalHost = logicalHostOf(packet.from)
  kernel.addresses.set(logicalHost, frame.from)
  noteResumedElsewhere(kernel, packet, frame.from)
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
  WHERE: onWhere,
}

const ignoreStale: Handler = (kernel, _, frame) =>
  ignore(kernel, frame, IgnoreReason.staleIncarnation)
const refuseRequest: Handler = (kernel, packet) => nack(kernel, packet, NackReason.staleBinding)

/** The packets for an earlier boot whose senders wait for an answer. All others are ignored. */
const refuse: Readonly<Partial<Record<PacketTypeName, Handler>>> = {
  SEND: refuseRequest,
  ENQUIRE: refuseEnquiry,
  SUSPEND: refuseRequest,
  RESUME: refuseRequest,
  QUERY: refuseRequest,
  DESTROY: refuseDestroy,
  DATA: refuseData,
  MOVE_FROM: refuseMove,
}
