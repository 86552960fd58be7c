/** The remote side of process control: the kernel server applies the operation to its local processes and replies. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { IgnoreReason, Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import { deferForGroup, deferRequest, replyPending } from '../migration/deferral.ts'
import { type Alien, findAlien, isOutdated } from '../v/aliens.ts'
import { nack } from '../v/nack.ts'
import { isFromOldIncarnation } from '../v/orphans.ts'
import { ignore, NackReason, type Packet } from '../v/packets.ts'
import { allocateAlien } from '../v/reclaim.ts'
import { sendReply } from '../v/reply.ts'
import { carryOut, doneReply } from './control.ts'
import { isGroup, logicalHostOf, NO_PROCESS } from './pid.ts'

const OPS = { SUSPEND: 'suspend', RESUME: 'resume', DESTROY: 'destroy', QUERY: 'query' } as const

/** An alien filters duplicates, as for a Send. Otherwise a delayed Suspend could undo the Resume that followed it. */
export function onControl(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { sim, host, aliens, options } = kernel
  const { from, boot, sequence, exchange, to } = packet
  if (isFromOldIncarnation(kernel, logicalHostOf(from), boot))
    return ignore(kernel, frame, IgnoreReason.staleIncarnation)
  const known = findAlien(kernel, packet)
  if (isOutdated(kernel, packet, known)) return ignore(kernel, frame, IgnoreReason.oldSequence)
  if (known?.sequence === sequence) return resendReplies(kernel, frame, known)
  if (!isGroup(to) && kernel.process(to)?.frozen) return deferRequest(kernel, packet, frame)
  const members = isGroup(to) ? deferForGroup(kernel, packet, frame) : null
  const victims = members?.awake ?? living(kernel, packet)
  if (victims.length === 0) {
    if (members && members.frozen.length > 0) return
    if (!isGroup(to)) return nack(kernel, packet, NackReason.noSuchProcess)
    return ignore(kernel, frame, IgnoreReason.noMember)
  }
  const alien = known ?? allocateAlien(kernel)
  if (!alien) {
    sim.emit(Kind.aliensFull, frame.entity, host)
    return replyPending(kernel, { ...packet, to: isGroup(to) ? kernel.server : to })
  }
  alien.take(packet, NO_PROCESS)
  carryOut(kernel, OPS[packet.type as keyof typeof OPS], victims, exchange.entity)
  const { cause } = sim
  const answer = { message: doneReply(victims.length), from: kernel.server, segment: null }
  sim.emit(Kind.replied, exchange.entity, kernel.entity)
  sendReply(kernel, alien, answer)
  if (options.duplicateTable === 'off') aliens.free(alien)
  else alien.keepReply(answer, options.alienRetentionNs, aliens.free)
  sim.cause = cause
}

function living(kernel: Kernel, { to }: Packet) {
  const process = kernel.process(to)
  return process && !process.dead ? [process] : []
}

function resendReplies(kernel: Kernel, frame: Frame, alien: Alien): void {
  kernel.sim.emit(Kind.duplicate, frame.entity, kernel.host)
  for (const reply of alien.replies) sendReply(kernel, alien, reply)
}
