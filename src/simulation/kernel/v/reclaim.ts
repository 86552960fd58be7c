/**
 * A request that is never answered would keep its alien for ever: a group's member declines it, or a server holds it
 * for a client that has since crashed. When the pool runs out, the kernel takes such an alien back.
 */
import type { Kernel } from '../kernel.ts'
import { isGroup } from '../process/pid.ts'
import type { Process } from '../process/process.ts'
import { type Alien, localSender } from './aliens.ts'
import { isSameRequest, type RequestId } from './request-id.ts'

export function allocateAlien(kernel: Kernel): Alien | null {
  return makeRoom(kernel, 1) ? kernel.aliens.allocate() : null
}

/** Returns whether so many aliens are free, after reclaiming as many as that needs. */
export function makeRoom(kernel: Kernel, wanted: number): boolean {
  const { aliens } = kernel
  for (const alien of aliens.aliens) {
    if (aliens.unused >= wanted) break
    if (isReclaimable(kernel, alien)) reclaim(kernel, alien)
  }
  return aliens.unused >= wanted
}

function reclaim(kernel: Kernel, alien: Alien): void {
  for (const { received } of kernel.processes.values()) {
    const held = received.get(alien.from)
    if (held && isSameRequest(held, alien)) held.hasLostAlien = true
  }
  kernel.aliens.free(alien)
}

function isReclaimable(kernel: Kernel, alien: Alien): boolean {
  if (alien.state === 'free' || alien.expires) return false
  const sinceNs = needsNoFilter(alien) ? alien.takenNs : alien.heardNs
  if (kernel.sim.now - sinceNs < silenceNs(kernel, alien)) return false
  // After a migration that failed, a sender on this host waits without retransmitting.
  if (localSender(kernel, alien)) return false
  for (const process of kernel.processes.values()) if (attendsTo(process, alien)) return false
  return true
}

/**
 * Members that decline a request still hold it, and that filters its duplicates. The sender may wait for a member
 * elsewhere, which may itself be waiting for an alien here.
 */
function needsNoFilter({ addressee, replies, deferred }: Alien): boolean {
  return isGroup(addressee) && replies.length === 0 && deferred.size === 0
}

/** Whether the process or one of its threads has received this request, and has not answered it. */
export function holds(process: Process, request: RequestId & { readonly hops: number }): boolean {
  for (const thread of process.threads) if (holds(thread, request)) return true
  const held = process.received.get(request.from)
  return held !== undefined && isSameRequest(held, request) && held.hops >= request.hops
}

/**
 * A sender that still waits retransmits or probes within this time. With the default timers it gives up after 600 ms,
 * so the retention time of 1 s applies.
 */
function silenceNs({ options }: Kernel, { addressee }: Alien): number {
  const probes = options.liveness === 'probe' && !isGroup(addressee)
  const givesUpNs = probes ? options.silenceNs : (options.retriesMax + 1) * options.retransmitNs
  return Math.max(options.alienRetentionNs, givesUpNs)
}

/** Whether the process has yet to receive the request, or is at work on it. */
function attendsTo(process: Process, request: RequestId): boolean {
  const { queue, inHand, move, received } = process
  const matches = (held: RequestId | null | undefined): boolean =>
    !!held && isSameRequest(held, request)
  if (matches(inHand) || matches(move?.request) || queue.some(matches)) return true
  const held = received.get(request.from)
  if (!held || !matches(held)) return false
  return process.state !== 'receiving' && process.isServing(held.exchange.entity)
}
