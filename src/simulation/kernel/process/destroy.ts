/** Ends a process after an exit, a Destroy, a failure or a crash of its host. */

import { DestroyReason, Kind, LeaveReason } from '../../trace/kinds.ts'
import { leaveAll } from '../groups/groups.ts'
import type { Kernel } from '../kernel.ts'
import { alienOf } from '../v/aliens.ts'
import { closeExchange, finishSend, unblock } from '../v/awaiting.ts'
import { endMove } from '../v/moves.ts'
import { promptLocalSender } from '../v/retransmit.ts'
import { NO_PROCESS } from './pid.ts'
import { countsOf, type Pending, type Process } from './process.ts'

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
  // A thread's identifier is never reused within one boot.
  if (!process.leader) kernel.formerCounts.set(process.pid, countsOf(process))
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
  const { sender, taken, group, responder } = pending
  if (responder) return responder.serverEnded(taken)
  if (sender) {
    if (group === undefined && sender.awaiting?.exchange === pending.exchange)
      finishSend(kernel, sender, taken ? 'serverLost' : 'noSuchProcess', null)
    return
  }
  const alien = alienOf(kernel, pending)
  if (!alien) return
  const { aliens, options } = kernel
  // Other members may still reply, so the sender is not notified.
  if (group !== undefined) return alien.removeReceiver(options.alienRetentionNs, aliens.free)
  // A forwarder on this host has received it too, and must not get a retransmission.
  const wasReceived = taken || alien.redirection !== null
  if (wasReceived && options.duplicateTable !== 'off')
    alien.orphan(options.alienRetentionNs, aliens.free)
  else aliens.free(alien)
  promptLocalSender(kernel, pending)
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
