/** Handles a multicast SEND: one alien represents the sender, and each local member gets a copy. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { IgnoreReason, Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import { deferForGroup, sendPending } from '../migration/deferral.ts'
import { mayHaveForgotten } from '../migration/overdue.ts'
import type { Process } from '../process/process.ts'
import { type Alien, findAlien, isOutdated } from '../v/aliens.ts'
import { nack } from '../v/nack.ts'
import { ignore, NackReason, type Packet } from '../v/packets.ts'
import { deliver, queuedFor } from '../v/receive.ts'
import { allocateAlien, holds } from '../v/reclaim.ts'
import { sendReply } from '../v/reply.ts'
import { isWorkingOn } from './slow-members.ts'

export function onGroupSend(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { sim } = kernel
  const { awake, frozen } = deferForGroup(kernel, packet, frame)
  if (awake.length + frozen.length === 0) return noLocalMember(kernel, packet, frame)
  const known = findAlien(kernel, packet)
  if (isOutdated(kernel, packet, known)) return ignore(kernel, frame, IgnoreReason.oldSequence)
  if (known?.hasSeen(packet)) return onDuplicate(kernel, packet, frame, known, awake)
  if (awake.length === 0) return
  // The alien of a declined request may have been reclaimed.
  const filters = kernel.options.duplicateTable !== 'off'
  if (filters && [...awake, ...frozen].some((member) => holds(member, packet)))
    return void sim.emit(Kind.duplicate, frame.entity, kernel.host)
  if (awake.some((member) => mayHaveForgotten(kernel, member, packet)))
    return ignore(kernel, frame, IgnoreReason.oldSequence)
  const alien = known ?? allocateAlien(kernel)
  if (!alien) return void sim.emit(Kind.aliensFull, frame.entity, kernel.host)
  alien.take(packet, packet.to, awake.length)
  for (const member of frozen) alien.deferred.add(member)
  deliverTo(kernel, packet, alien, awake)
}

function deliverTo(
  kernel: Kernel,
  packet: Packet,
  alien: Alien,
  members: readonly Process[],
): void {
  const { sim } = kernel
  const { cause } = sim
  for (const member of members) {
    sim.cause = cause
    deliver(kernel, member, { ...queuedFor(kernel, member, alien, packet), group: packet.to })
  }
}

function noLocalMember(kernel: Kernel, packet: Packet, frame: Frame): void {
  ignore(kernel, frame, IgnoreReason.noMember)
  if (kernel.options.groupNack === 'always') nack(kernel, packet, NackReason.noSuchProcess)
}

/**
 * A retransmission: cached replies are resent, slow members are reported alive, and members that were frozen when the
 * first copy arrived receive it now.
 */
function onDuplicate(
  kernel: Kernel,
  packet: Packet,
  frame: Frame,
  alien: Alien,
  awake: readonly Process[],
): void {
  const { sim } = kernel
  const { cause } = sim
  sim.emit(Kind.duplicate, frame.entity, kernel.host)
  alien.heardNs = sim.now
  for (const reply of alien.replies) sendReply(kernel, alien, reply)
  if (alien.replies.length === 0 && kernel.options.liveness !== 'bare-timeout') {
    const slow = awake.find((member) => isWorkingOn(member, packet))
    const type = kernel.options.liveness === 'probe' ? 'ALIVE' : 'REPLY_PENDING'
    if (slow) sendPending(kernel, { ...packet, to: slow.pid }, type)
  }
  const late = awake.filter((member) => alien.deferred.delete(member))
  if (late.length === 0) return
  sim.cause = cause
  alien.addReceivers(late.length)
  deliverTo(kernel, packet, alien, late)
}
