/** Handles a member's reply to a group Send, on the sender's host. */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { IgnoreReason, Kind } from '../../trace/kinds.ts'
import type { EntityId } from '../../trace/record.ts'
import { costOf } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import type { Process } from '../process/process.ts'
import type { LateReply } from '../process/system-calls.ts'
import { finishSend } from '../v/awaiting.ts'
import { placeSegment } from '../v/grants.ts'
import { type Carried, ignore, type Packet } from '../v/packets.ts'
import { hand } from './get-reply.ts'

/**
 * The first reply completes the Send; each member counts once. Only the first can bring a segment, because the grant
 * ends with the Send. `belongs`, the reply's true exchange, is only for the trace.
 */
export function groupReply(
  kernel: Kernel,
  process: Process,
  reply: LateReply,
  sequence: number,
  belongs: EntityId,
  segment: Carried | null = null,
): 'taken' | 'duplicate' | 'late' {
  const { transaction, awaiting } = process
  if (!transaction) return 'late'
  if (transaction.sequence !== sequence && kernel.options.lateReplies === 'discarded') return 'late'
  if (transaction.repliers.has(reply.from)) return 'duplicate'
  transaction.repliers.add(reply.from)
  const replier = kernel.observer.get(reply.from) ?? -1
  const rank = transaction.repliers.size
  kernel.sim.emit(Kind.replyQueued, belongs, replier, rank)
  if (awaiting?.kind === 'send') {
    if (segment) placeSegment(kernel, process, belongs, segment)
    finishSend(kernel, process, 'replied', reply.message, reply.from)
  } else if (process.state === 'get-reply') {
    kernel.sim.cancel(transaction.timer)
    hand(kernel, process, reply)
  } else transaction.replies.push(reply)
  return 'taken'
}

/** Handles a REPLY packet for a process with an open group transaction. */
export function onGroupReply(kernel: Kernel, process: Process, packet: Packet, frame: Frame): void {
  const reply = { from: packet.from, message: packet.message as Message }
  const { sequence, exchange, carried } = packet
  const { sim, cpu, costs } = kernel
  if (carried && process.awaiting?.sequence === sequence)
    cpu.kernel(costOf(costs.segment), costs.segment.name, () => {}, undefined)
  const became = groupReply(kernel, process, reply, sequence, exchange.entity, carried)
  if (became === 'duplicate') sim.emit(Kind.duplicateReply, frame.entity, kernel.host)
  if (became === 'late') ignore(kernel, frame, IgnoreReason.oldSequence)
}
