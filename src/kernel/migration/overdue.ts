/**
 * The duplicate filter relies on a sender giving up before its cached reply expires. A migration can keep a Send open
 * for longer, while its answer goes unheard: a frozen copy of the receiver puts the sender off although the new copy has
 * replied, or the reply goes to the sender's old copy. Such a Send is *overdue* once the retention time has passed. A
 * kernel that has no alien for it then reports that the outcome is unknown, and does not deliver it again.
 */
import type { Kernel } from '../kernel.ts'
import type { Awaiting, Process } from '../process/process.ts'
import type { Packet } from '../v/packets.ts'

/** As the argument of REPLY-PENDING or ALIVE, says that the receiver is frozen and does not have the request. */
export const PUT_OFF = 1
/** As the argument of SEND. */
export const OVERDUE = 1

/** A running receiver's kernel ends the doubt, because it has the request or has never had it. */
export function notePending(awaiting: Awaiting, { argument }: Packet): void {
  if (argument === PUT_OFF) awaiting.doubtfulNs ??= awaiting.heardNs
  else awaiting.doubtfulNs = null
}

export function isOverdue({ sim, options }: Kernel, { doubtfulNs }: Awaiting): boolean {
  return doubtfulNs !== null && sim.now - doubtfulNs >= options.alienRetentionNs
}

/** A receiver that has only just resumed cannot have answered so long ago. */
export function mayHaveForgotten(kernel: Kernel, receiver: Process, packet: Packet): boolean {
  const { sim, options } = kernel
  if (packet.argument !== OVERDUE || options.duplicateTable === 'off') return false
  const resumedNs = receiver.environment?.resumedNs ?? Number.NEGATIVE_INFINITY
  return sim.now - resumedNs >= options.alienRetentionNs
}
