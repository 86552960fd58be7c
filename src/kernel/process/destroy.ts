/** Ends a process after an exit, a Destroy, a failure or a crash of its host. */

import { DestroyReason, Kind, LeaveReason } from '../../trace/kinds.ts'
import { leaveAll } from '../groups/groups.ts'
import type { Kernel } from '../kernel.ts'
import { closeExchange, finishSend, unblock } from '../v/awaiting.ts'
import { endMove } from '../v/moves.ts'
import { NO_PROCESS } from './pid.ts'
import type { Pending, Process } from './process.ts'

/**
 * Destroy runs the program's `finally` blocks; a crash does not. Blocked local senders fail at once, and remote ones
 * get a NACK for their next retransmission.
 */
export function destroyProcess(kernel: Kernel, process: Process, reason: number): void {
  if (process.dead) return
  const { sim } = kernel
  const end = sim.emit(Kind.processDestroyed, process.entity, reason)
  sim.cancel(process.wakeUp)
  process.held = null
  abandon(kernel, process, reason)
  const why = reason === DestroyReason.crash ? LeaveReason.crash : LeaveReason.destroyed
  // The group table is volatile, so a crash always clears it.
  if (kernel.options.groupDead === 'removed' || reason === DestroyReason.crash)
    leaveAll(kernel, process, why)
  process.become('dead')
  kernel.cpu.forget(process.entity)
  process.leader?.threads.delete(process)
  for (const thread of process.threads)
    destroyProcess(
      kernel,
      thread,
      reason === DestroyReason.crash ? reason : DestroyReason.destroyed,
    )
  const at = reason === DestroyReason.crash ? kernel.machine.lastCrash : end
  if (!process.leader) process.spec.onExit?.()
  for (const cleanUp of process.onExit) cleanUp(reason, at)
  kernel.processes.delete(process.spec.local)
  process.environment?.processes.delete(process)
  for (const [logicalId, entry] of kernel.names)
    if (entry.pid === process.pid) kernel.names.delete(logicalId)
  if (reason === DestroyReason.destroyed) process.program.return?.()
  if (reason === DestroyReason.crash) return
  const inHand = process.inHand ? [process.inHand] : []
  for (const pending of [...inHand, ...process.queue, ...process.received.values()])
    leaveUnanswered(kernel, pending)
  process.queue.length = 0
  process.received.clear()
}

/** A request that was never received was certainly not executed. For a received one, the outcome is unknown. */
function leaveUnanswered(kernel: Kernel, pending: Pending): void {
  const { alien, sender, taken, group } = pending
  const { alienRetentionNs, duplicateTable } = kernel.options
  if (pending.responder) pending.responder.serverEnded(taken)
  else if (!alien) {
    if (group === undefined && sender?.awaiting?.exchange === pending.exchange)
      finishSend(kernel, sender, taken ? 'serverLost' : 'noSuchProcess', null)
  } else if (group !== undefined) {
    // Other members may still reply, so the sender is not notified.
    if (alien.sequence === pending.sequence)
      alien.removeReceiver(alienRetentionNs, kernel.aliens.free)
  } else if (taken && duplicateTable !== 'off' && alien.exchange === pending.exchange)
    alien.orphan(alienRetentionNs, kernel.aliens.free)
  else kernel.aliens.free(alien)
}

/** Cancels the process's own Send or move. */
function abandon(kernel: Kernel, process: Process, reason: number): void {
  const { awaiting } = process
  process.serves(-1)
  if (awaiting) {
    awaiting.timeout?.stop()
    unblock(kernel, process, awaiting)
  }
  endMove(kernel, process, reason === DestroyReason.crash ? 'crashed' : 'destroyed')
  closeExchange(kernel, process, {
    result: reason === DestroyReason.crash ? 'crashed' : 'destroyed',
    message: null,
    from: NO_PROCESS,
  })
}
