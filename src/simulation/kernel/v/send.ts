/**
 * Send, and the interkernel protocol that carries it (Cheriton and Zwaenepoel 1983, section 3.2).
 *
 * The client blocks until the server replies. There is no connection and no separate acknowledgement, so a remote
 * exchange normally takes two packets, SEND and REPLY. The client's kernel retransmits the SEND after each timeout
 * (retransmit.ts). The server's kernel keeps an alien for the client (aliens.ts), which recognises a duplicate by its
 * sequence number. While the alien lasts, the request is therefore executed at most once.
 *
 *     the SEND is                 the server's kernel          the client's kernel
 *     new                         queues it for Receive        waits
 *     a duplicate, unanswered     sends REPLY-PENDING          resets its retry count
 *     a duplicate, answered       resends the cached REPLY     unblocks the client
 *     for a missing process       sends NACK                   fails the Send
 */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { IgnoreReason, Kind } from '../../trace/kinds.ts'
import { costOf } from '../costs/costs.ts'
import { onGroupSend } from '../groups/group-deliver.ts'
import { onGroupReply } from '../groups/group-reply.ts'
import { sendToGroup } from '../groups/group-send.ts'
import { closeTransaction } from '../groups/group-transaction.ts'
import type { Kernel } from '../kernel.ts'
import { deferRequest, replyPending, sendPending } from '../migration/deferral.ts'
import { mayHaveForgotten, notePending } from '../migration/overdue.ts'
import { onDestroyed } from '../process/destroy-remote.ts'
import { isGroup, logicalHostOf } from '../process/pid.ts'
import type { Awaiting, Process } from '../process/process.ts'
import type { SendCall } from '../process/system-calls.ts'
import { type Alien, findAlien, isOutdated } from './aliens.ts'
import {
  block,
  finishSend,
  finishWithSegment,
  keepAnswer,
  openSend,
  type Trapped,
  traceSendBlocked,
} from './awaiting.ts'
import { sendForward } from './forward.ts'
import { onMoveRefused } from './moves.ts'
import { nack } from './nack.ts'
import { isFromOldIncarnation } from './orphans.ts'
import { ignore, NackReason, type Packet } from './packets.ts'
import { deliverFromAlien, deliverLocally } from './receive.ts'
import { allocateAlien } from './reclaim.ts'
import { sendReply } from './reply.ts'
import { keepWaiting, transmitRequest } from './retransmit.ts'

// The client's kernel --------------------------------------------------------------------------------

/** Send(message, pid), once the process has trapped into the kernel. */
function send({ kernel, process, awaiting }: Trapped): void {
  if (process.dead) return
  block(kernel, process, awaiting)
  if (isGroup(awaiting.to)) return sendToGroup(kernel, process, awaiting)
  traceSendBlocked(kernel, process, awaiting)
  if (kernel.isLocal(awaiting.to)) deliverLocally(kernel, process, awaiting)
  else kernel.transport.request(process, awaiting) // Under V, this is transmitRequest.
}

/** The system call: takes the next sequence number and charges the trap. */
export function trapSend(kernel: Kernel, process: Process, call: SendCall['args']): undefined {
  closeTransaction(kernel, process)
  process.sequence++
  const awaiting = openSend(kernel, process, call)
  const trap = kernel.costs.send
  kernel.cpu.kernel(costOf(trap), trap.name, send, { kernel, process, awaiting })
}

/** The reply is also the acknowledgement of the SEND. */
export function onReply(kernel: Kernel, packet: Packet, frame: Frame): void {
  const client = kernel.process(packet.to)
  if (client?.transaction) return onGroupReply(kernel, client, packet, frame)
  if (!isAwaited(kernel, client, packet, frame)) return
  const { message, from, carried: segment } = packet
  if (client.frozen) keepAnswer(client, { message, from, segment })
  else if (segment) finishWithSegment(kernel, client, packet, segment)
  else finishSend(kernel, client, 'replied', message, from)
}

/** The server is slow, not dead. Amoeba's ALIVE means the same. */
export function onReplyPending(kernel: Kernel, packet: Packet, frame: Frame): void {
  const client = kernel.process(packet.to)
  // A Destroy of a frozen process is deferred with the same packet.
  if (client?.awaiting?.kind === 'destroy' && client.awaiting.sequence === packet.sequence)
    keepWaiting(kernel, client, client.awaiting)
  else if (isFromReceiver(kernel, client, packet, frame)) {
    notePending(client.awaiting, packet)
    keepWaiting(kernel, client, client.awaiting)
  }
}

export function onNack(kernel: Kernel, packet: Packet, frame: Frame): void {
  const reason = packet.argument
  // Destroy, MoveTo and MoveFrom use NACK too, with reasons and sequence numbers of their own.
  if (reason === NackReason.nothingToDestroy) return onDestroyed(kernel, packet, frame)
  if (reason >= NackReason.notWaiting) return onMoveRefused(kernel, packet, frame)

  const client = kernel.process(packet.to)
  if (!isFromReceiver(kernel, client, packet, frame)) return
  if (reason === NackReason.requestUnknown) return transmitRequest(kernel, client, client.awaiting)
  if (reason === NackReason.staleBinding) {
    kernel.bindings.delete(logicalHostOf(packet.from))
    return finishSend(kernel, client, 'staleBinding', null)
  }
  const notExecuted = provesNotExecuted(kernel, client.awaiting, packet)
  finishSend(kernel, client, notExecuted ? 'noSuchProcess' : 'serverLost', null)
}

// The server's kernel --------------------------------------------------------------------------------

export function onSend(kernel: Kernel, packet: Packet, frame: Frame): void {
  if (isFromOldIncarnation(kernel, logicalHostOf(packet.from), packet.boot))
    return ignore(kernel, frame, IgnoreReason.staleIncarnation)
  if (isFromOldCopy(kernel, packet, frame)) return ignore(kernel, frame, IgnoreReason.notMine)
  if (isGroup(packet.to)) return onGroupSend(kernel, packet, frame)

  const known = findAlien(kernel, packet)
  if (isOutdated(kernel, packet, known)) return ignore(kernel, frame, IgnoreReason.oldSequence)
  if (known?.hasSeen(packet)) return onDuplicate(kernel, packet, frame, known)

  const server = kernel.process(packet.to)
  if (!server || server.dead) return nack(kernel, packet, NackReason.noSuchProcess)
  if (server.frozen) return deferRequest(kernel, packet, frame)
  if (mayHaveForgotten(kernel, server, packet)) return nack(kernel, packet, NackReason.serverLost)

  // A higher sequence number shows that the client's previous Send is over, so its alien is reused.
  const alien = known ?? allocateAlien(kernel)
  if (alien) deliverFromAlien(kernel, server, alien, packet)
  else onPoolEmpty(kernel, packet, frame)
}

/**
 * The sender has migrated here, and its old copy still retransmits. The request must not pass for a new one, because
 * the sender may have delivered it locally, without an alien.
 */
function isFromOldCopy(kernel: Kernel, packet: Packet, frame: Frame): boolean {
  if (frame.from === kernel.nic.address || !kernel.isLocal(packet.from)) return false
  return !findAlien(kernel, packet)?.hasSeen(packet)
}

function onDuplicate(kernel: Kernel, packet: Packet, frame: Frame, alien: Alien): void {
  kernel.sim.emit(Kind.duplicate, frame.entity, kernel.host)
  if (!repeatAnswer(kernel, packet, alien)) replyPending(kernel, packet)
}

/** The message is dropped. The client's next retransmission may find a free alien. */
function onPoolEmpty(kernel: Kernel, packet: Packet, frame: Frame): void {
  kernel.sim.emit(Kind.aliensFull, frame.entity, kernel.host)
  replyPending(kernel, packet)
}

/** Answers Amoeba's liveness probe. If the request never arrived, the NACK makes the client retransmit it. */
export function onEnquire(kernel: Kernel, packet: Packet): void {
  if (answersEnquiry(kernel, packet)) return
  const server = kernel.process(packet.to)
  const isGone = !server || server.dead
  nack(kernel, packet, isGone ? NackReason.noSuchProcess : NackReason.requestUnknown)
}

/** A filter that has survived the reboot still knows what became of the request. */
export function refuseEnquiry(kernel: Kernel, packet: Packet): void {
  if (!answersEnquiry(kernel, packet)) nack(kernel, packet, NackReason.staleBinding)
}

function answersEnquiry(kernel: Kernel, packet: Packet): boolean {
  const alien = kernel.aliens.ofSender(packet.from, packet.boot)
  if (!alien?.hasSeen(packet)) return false
  if (!repeatAnswer(kernel, packet, alien)) sendPending(kernel, packet, 'ALIVE')
  return true
}

// Helpers --------------------------------------------------------------------------------------------

type Client = Process & { awaiting: Awaiting }

/** Whether the client is blocked in the Send that the packet answers. If not, the packet is recorded as ignored. */
function isAwaited(
  kernel: Kernel,
  client: Process | undefined,
  packet: Packet,
  frame: Frame,
): client is Client {
  const awaiting = client?.awaiting
  if (awaiting?.kind !== 'send') ignore(kernel, frame, IgnoreReason.nobodyWaits)
  else if (awaiting.sequence !== packet.sequence) ignore(kernel, frame, IgnoreReason.oldSequence)
  else return true
  return false
}

/** Like `isAwaited`, but after a Forward only the new receiver's kernel can say how the request stands. */
function isFromReceiver(
  kernel: Kernel,
  client: Process | undefined,
  packet: Packet,
  frame: Frame,
): client is Client {
  if (!isAwaited(kernel, client, packet, frame)) return false
  const { hops, transmissions } = client.awaiting
  if (packet.hops === hops && transmissions > 0) return true
  ignore(kernel, frame, IgnoreReason.oldSequence)
  return false
}

/**
 * "No such process" proves that the request was not executed if it was sent only once, or if the server's kernel has
 * not rebooted and would still remember an earlier transmission. All kernels have the same retention time.
 */
function provesNotExecuted({ options, sim }: Kernel, awaiting: Awaiting, packet: Packet): boolean {
  if (packet.argument !== NackReason.noSuchProcess) return false
  if (awaiting.transmissions === 1) return true
  const remembers =
    options.duplicateTable !== 'off' && sim.now - awaiting.beganNs < options.alienRetentionNs
  return remembers && (packet.boot === 1 || packet.boot === awaiting.serverBoot)
}

/** Sends the request's outcome again. Returns false if there is none yet. */
function repeatAnswer(kernel: Kernel, packet: Packet, alien: Alien): boolean {
  const [reply] = alien.replies
  alien.heardNs = kernel.sim.now
  if (reply) sendReply(kernel, alien, reply)
  else if (alien.state === 'forwarded') sendForward(kernel, alien)
  else if (alien.orphaned) nack(kernel, packet, NackReason.serverLost)
  else return false
  return true
}
