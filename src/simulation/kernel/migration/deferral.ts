/**
 * Defers a request to a frozen process. The request is dropped, and REPLY-PENDING or ALIVE keeps the sender
 * retransmitting until the process resumes, here or on its new host.
 */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { Kind } from '../../trace/kinds.ts'
import { membersOf } from '../groups/groups.ts'
import type { Kernel } from '../kernel.ts'
import type { Process } from '../process/process.ts'
import type { Packet } from '../v/packets.ts'
import { transmit } from '../v/transmit.ts'

export function deferRequest(kernel: Kernel, packet: Packet, frame: Frame): void {
  kernel.sim.emit(Kind.putOffFrozen, frame.entity, kernel.host)
  const { liveness } = kernel.options
  const freeze = kernel.process(packet.to)?.environment?.freezes
  if (liveness === 'reply-pending') sendPending(kernel, packet, 'REPLY_PENDING', freeze)
  else if (liveness === 'probe') sendPending(kernel, packet, 'ALIVE', freeze)
}

/**
 * Splits a group's local members into awake and frozen ones, and defers the request once for all the frozen ones. If
 * another member replies, the sender stops retransmitting and they miss the request, as if it had been lost.
 */
export function deferForGroup(
  kernel: Kernel,
  packet: Packet,
  frame: Frame,
): { readonly awake: readonly Process[]; readonly frozen: readonly Process[] } {
  const members = membersOf(kernel, packet.to).filter(({ environment }) => !environment?.elsewhere)
  const awake = members.filter((member) => !member.frozen)
  const frozen = members.filter((member) => member.frozen)
  const [first] = frozen
  if (first) deferRequest(kernel, { ...packet, to: first.pid }, frame)
  return { awake, frozen }
}

export function replyPending(kernel: Kernel, packet: Packet): void {
  if (kernel.options.liveness === 'reply-pending') sendPending(kernel, packet, 'REPLY_PENDING')
}

/** Tells the client's kernel that the server is alive but has not replied yet. */
export function sendPending(
  kernel: Kernel,
  packet: Packet,
  type: 'REPLY_PENDING' | 'ALIVE',
  argument = 0,
): void {
  transmit(kernel, {
    type,
    sequence: packet.sequence,
    hops: packet.hops,
    from: packet.to,
    to: packet.from,
    argument,
    boundTo: packet.boot,
    message: null,
    exchange: packet.exchange,
  })
}
