/** Dispatches V's packets by type, and handles those of Send, Reply and their retransmission. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import {
  DATAGRAM_TYPES,
  type DatagramType,
  IgnoreReason,
  Kind,
  type PacketTypeName,
} from '../../trace/kinds.ts'
import { costOf } from '../costs/costs.ts'
import { onGroupSend } from '../groups/group-deliver.ts'
import { onGroupReply } from '../groups/group-reply.ts'
import { onGroupHere, onGroupQuery } from '../groups/membership.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import { deferRequest, sendPending } from '../migration/deferral.ts'
import { noteResumedElsewhere } from '../migration/environments.ts'
import { onHere } from '../migration/rebinding.ts'
import { onControl } from '../process/control-remote.ts'
import { onDestroy, onDestroyed } from '../process/destroy-remote.ts'
import { isGroup, logicalHostOf } from '../process/pid.ts'
import type { Awaiting, Process } from '../process/process.ts'
import type { Alien } from './aliens.ts'
import { onData, onMoveAck, onMoveFrom, onMovePending } from './data-in.ts'
import { onDatagram } from './datagrams.ts'
import { onForward, sendForward } from './forward.ts'
import { placeSegment } from './grants.ts'
import { moveRefused } from './moves.ts'
import { nack } from './nack.ts'
import { answerGetPid, gotPid } from './naming.ts'
import { isForOldIncarnation, isFromOldIncarnation, noteIncarnation } from './orphans.ts'
import { NackReason, type Packet, packetOf } from './packets.ts'
import { deliver } from './receive.ts'
import { sendReply } from './reply.ts'
import { keepWaiting, transmitRequest } from './retransmit.ts'
import { finishSend, keepAnswer } from './send.ts'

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

function ignore(kernel: Kernel, frame: Frame, reason: number): void {
  kernel.sim.emit(Kind.ignored, frame.entity, kernel.host, reason)
}

type Handler = (kernel: Kernel, packet: Packet, frame: Frame) => void

const on: Readonly<Partial<Record<PacketTypeName, Handler>>> = {
  ...(Object.fromEntries(DATAGRAM_TYPES.map((type) => [type, onDatagram])) as Record<
    DatagramType,
    Handler
  >),
  SEND: onSend,
  REPLY: onReply,
  REPLY_PENDING: onPending,
  NACK: onNack,
  GETPID: answerGetPid,
  GETPID_REPLY: gotPid,
  ENQUIRE: onEnquire,
  ALIVE: onPending,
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

/** The server's kernel uses the sender's alien to tell a new request from a duplicate. */
function onSend(kernel: Kernel, packet: Packet, frame: Frame): void {
  if (packet.boundTo !== 0 && packet.boundTo !== kernel.bootOf(packet.to))
    return nack(kernel, packet, NackReason.staleBinding)
  if (isFromOldIncarnation(kernel, logicalHostOf(packet.from), packet.boot))
    return ignore(kernel, frame, IgnoreReason.staleIncarnation)
  if (isGroup(packet.to)) return onGroupSend(kernel, packet, frame)
  const known =
    kernel.options.duplicateTable === 'off' ? null : kernel.aliens.of(packet.from, packet.boot)
  if (known && packet.sequence < known.sequence)
    return ignore(kernel, frame, IgnoreReason.oldSequence)
  const again = known && packet.sequence === known.sequence && packet.argument <= known.hops
  if (again) return duplicate(kernel, packet, frame, known)
  const target = kernel.process(packet.to)
  if (!target || target.dead) return nack(kernel, packet, NackReason.noSuchProcess)
  if (target.frozen) return deferRequest(kernel, packet, frame)
  const alien = known ?? kernel.aliens.allocate()
  if (!alien) {
    kernel.sim.emit(Kind.aliensFull, frame.entity, kernel.host)
    if (kernel.options.liveness === 'reply-pending') sendPending(kernel, packet, 'REPLY_PENDING')
    return
  }
  alien.take(packet.from, packet.boot, packet.sequence, packet.exchange)
  alien.hops = packet.argument
  alien.addressee = packet.to
  const queuedRecord = kernel.sim.emit(Kind.queued, packet.exchange.entity, target.entity)
  const message = packet.message as Message
  deliver(kernel, target, {
    from: packet.from,
    message,
    exchange: packet.exchange,
    sequence: packet.sequence,
    firstPart: packet.carried?.data ?? null,
    alien,
    sender: null,
    queuedRecord,
    taken: false,
    abandoned: false,
  })
}

function duplicate(kernel: Kernel, packet: Packet, frame: Frame, alien: Alien): void {
  kernel.sim.emit(Kind.duplicate, frame.entity, kernel.host)
  answerFromAlien(
    kernel,
    packet,
    alien,
    kernel.options.liveness === 'reply-pending' ? 'REPLY_PENDING' : null,
  )
}

/** Answers Amoeba's liveness probe. If the request never arrived, the NACK makes the client retransmit it. */
function onEnquire(kernel: Kernel, packet: Packet): void {
  const alien = kernel.aliens.of(packet.from, packet.boot)
  if (alien?.sequence === packet.sequence) return answerFromAlien(kernel, packet, alien, 'ALIVE')
  if (packet.boundTo !== 0 && packet.boundTo !== kernel.bootOf(packet.to))
    return nack(kernel, packet, NackReason.staleBinding)
  const target = kernel.process(packet.to)
  const gone = !target || target.dead
  nack(kernel, packet, gone ? NackReason.noSuchProcess : NackReason.requestUnknown)
}

/** Answers a duplicate or a probe from the alien's state, without delivering the request again. */
function answerFromAlien(
  kernel: Kernel,
  packet: Packet,
  alien: Alien,
  underWay: 'REPLY_PENDING' | 'ALIVE' | null,
): void {
  const [reply] = alien.replies
  if (reply) sendReply(kernel, alien, reply)
  else if (alien.forwarded) sendForward(kernel, alien)
  else if (alien.orphaned) nack(kernel, packet, NackReason.serverLost)
  else if (underWay) sendPending(kernel, packet, underWay)
}

// The client's side -------------------------------------------------------------------------------
/** Finds the Send that the packet answers. If there is none, records the packet as ignored. */
function findSend(
  kernel: Kernel,
  packet: Packet,
  frame: Frame,
): { readonly process: Process; readonly awaiting: Awaiting } | null {
  const process = kernel.process(packet.to)
  const awaiting = process?.awaiting
  if (isForOldIncarnation(kernel, packet)) ignore(kernel, frame, IgnoreReason.staleIncarnation)
  else if (!process || awaiting?.kind !== 'send') ignore(kernel, frame, IgnoreReason.nobodyWaits)
  else if (awaiting.sequence !== packet.sequence) ignore(kernel, frame, IgnoreReason.oldSequence)
  else return { process, awaiting }
  return null
}

function onReply(kernel: Kernel, packet: Packet, frame: Frame): void {
  const asker = kernel.process(packet.to)
  if (asker?.transaction) return onGroupReply(kernel, asker, packet, frame)
  const found = findSend(kernel, packet, frame)
  if (!found) return
  const { process, awaiting } = found
  const { carried, message, from } = packet
  if (process.frozen) return keepAnswer(process, { message, from, segment: carried })
  if (!carried) return finishSend(kernel, process, 'replied', message, from)
  const { segment } = kernel.costs
  const place = () => {
    if (process.awaiting !== awaiting) return
    placeSegment(kernel, process, packet.exchange.entity, carried)
    finishSend(kernel, process, 'replied', message, from)
  }
  kernel.cpu.kernel(costOf(segment), segment.name, place, undefined)
}

function onPending(kernel: Kernel, packet: Packet, frame: Frame): void {
  const process = kernel.process(packet.to)
  const { awaiting } = process ?? {}
  if (process && awaiting?.kind === 'destroy' && awaiting.sequence === packet.sequence)
    return keepWaiting(kernel, process, awaiting)
  const found = findSend(kernel, packet, frame)
  if (found) keepWaiting(kernel, found.process, found.awaiting)
}

function onNack(kernel: Kernel, packet: Packet, frame: Frame): void {
  if (packet.argument === NackReason.nothingToDestroy) return onDestroyed(kernel, packet, frame)
  if (moveRefused(kernel, packet)) return
  const found = findSend(kernel, packet, frame)
  if (!found) return
  const { process, awaiting } = found
  if (packet.argument === NackReason.requestUnknown)
    return transmitRequest(kernel, process, awaiting)
  if (packet.argument === NackReason.staleBinding) {
    kernel.bindings.delete(logicalHostOf(packet.from))
    return finishSend(kernel, process, 'staleBinding', null)
  }
  const refused =
    packet.argument === NackReason.noSuchProcess && provesNotExecuted(kernel, awaiting, packet)
  finishSend(kernel, process, refused ? 'noSuchProcess' : 'serverLost', null)
}

/**
 * Whether "no such process" proves that the request was not executed. It does if the request was sent only once, or if
 * the server's kernel has not rebooted and would still remember an earlier transmission. This assumes that all kernels
 * have the same retention time.
 */
function provesNotExecuted({ options, sim }: Kernel, awaiting: Awaiting, packet: Packet): boolean {
  if (awaiting.transmissions === 1) return true
  const remembers =
    options.duplicateTable !== 'off' && sim.now - awaiting.beganNs < options.alienRetentionNs
  return remembers && (packet.boot === 1 || packet.boot === awaiting.serverBoot)
}
