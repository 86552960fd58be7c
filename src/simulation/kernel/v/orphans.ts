/**
 * An orphan is work for a client that has crashed. The server's kernel detects the crash from the higher boot number in
 * the first packet after the reboot. With extermination on, it then aborts that work.
 */
import { Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import { logicalHostOf } from '../process/pid.ts'
import type { Pending, Process } from '../process/process.ts'
import { wake } from '../process/run-process.ts'
import { type Alien, alienOf } from './aliens.ts'

/** Whether the boot number belongs to an earlier incarnation of the host. */
export function isFromOldIncarnation(kernel: Kernel, logicalHost: number, boot: number): boolean {
  return boot < (kernel.incarnations.get(logicalHost) ?? 0)
}

/** Notes a host's boot number. A higher one than before may expose orphans. */
export function noteIncarnation(kernel: Kernel, logicalHost: number, boot: number): void {
  const known = kernel.incarnations.get(logicalHost) ?? 0
  if (boot <= known) return
  kernel.incarnations.set(logicalHost, boot)
  if (kernel.options.orphans === 'left') return
  for (const alien of kernel.aliens.aliens) {
    const stands = alien.state !== 'free' && logicalHostOf(alien.from) === logicalHost
    if (stands && alien.boot < boot && !(known === 0 && alien.expires)) exterminate(kernel, alien)
  }
}

function exterminate(kernel: Kernel, alien: Alien): void {
  const { sim } = kernel
  const [holder] = [...kernel.processes.values()].filter((process) => drop(kernel, process, alien))
  const cause = sim.cause
  if (alien.exchange && alien.state !== 'replied')
    sim.emit(Kind.orphanEnded, alien.exchange.entity, holder?.entity ?? -1)
  sim.cause = cause
  const { aliens, options } = kernel
  // A reboot makes this kernel forget the client's boot number, so a filter that survives it must keep the entry.
  if (options.duplicateTable !== 'kept') aliens.free(alien)
  else if (!alien.expires) alien.orphan(options.alienRetentionNs, aliens.free)
}

/** Takes the request away from the process, whether it is queued, being copied or being served. */
function drop(kernel: Kernel, process: Process, alien: Alien): boolean {
  const isOrphan = (pending: Pending): boolean => alienOf(kernel, pending) === alien
  const at = process.queue.findIndex(isOrphan)
  if (at >= 0) {
    process.queue.splice(at, 1)
    process.queueChanged(process.queue.length + 1)
    return true
  }
  if (process.inHand && isOrphan(process.inHand)) {
    process.inHand.abandoned = true
    return true
  }
  for (const pending of process.received.values()) {
    if (!isOrphan(pending)) continue
    abortWork(kernel, process, pending)
    return true
  }
  return false
}

/** Interrupts a Compute for the request, which then returns false. Other blocking calls are unaffected. */
function abortWork(kernel: Kernel, process: Process, pending: Pending): void {
  const held = [...process.received.values()]
  const latest = held.find(({ exchange }) => process.isServing(exchange.entity)) ?? held.at(-1)
  process.received.delete(pending.from)
  pending.abandoned = true
  if (latest !== pending) return
  process.isDoneWith(pending.exchange.entity)
  if (!process.computing || process.frozen) return
  process.computing = false
  kernel.cpu.drop(process.entity)
  wake(kernel, process, false)
}
