/**
 * The duplicate filter relies on a sender giving up before its cached reply expires. A migration can keep a Send open
 * for longer, while its answer goes unheard: a frozen copy of the receiver puts the sender off although the new copy has
 * replied, or the reply goes to the sender's old copy. Such a Send is *overdue* once the retention time has passed. A
 * kernel that has no alien for it then reports that the outcome is unknown, and does not deliver it again.
 */
import type { Kernel } from '../kernel.ts'
import type { Awaiting, Process } from '../process/process.ts'
import type { Packet } from '../v/packets.ts'

export interface Doubt {
  /** From this time on, an answer may have been missed, ns. */
  readonly sinceNs: number
  /** The number of the receiver's freeze that began the doubt, or `SENDER_MOVED`. */
  readonly freeze: number
}

export const SENDER_MOVED = 0xffffffff

/**
 * The argument of a REPLY-PENDING or ALIVE is the number of the receiver's freeze, or 0 if it is running. A running
 * receiver's kernel ends the doubt, because it has the request or has never had it.
 */
export function notePending(awaiting: Awaiting, { argument: freeze }: Packet): void {
  if (freeze === 0) awaiting.doubt = null
  else awaiting.doubt ??= { sinceNs: awaiting.heardNs, freeze }
}

/** The argument of a SEND: the doubt's freeze if it is overdue, and otherwise 0. */
export function overdueArgument({ sim, options }: Kernel, { doubt }: Awaiting): number {
  return doubt && sim.now - doubt.sinceNs >= options.alienRetentionNs ? doubt.freeze : 0
}

/** A receiver that has only just resumed from that very freeze cannot have answered so long ago. */
export function mayHaveForgotten(
  kernel: Kernel,
  { environment }: Process,
  packet: Packet,
): boolean {
  const { sim, options } = kernel
  if (packet.argument === 0 || options.duplicateTable === 'off') return false
  if (environment?.freezes !== packet.argument) return true
  return sim.now - (environment.resumedNs ?? 0) >= options.alienRetentionNs
}
