/**
 * A slow group member is not a dead one: its kernel answers a retransmitted group Send with REPLY-PENDING, as it does
 * for unicast. V's later protocol VMTP does the same (RFC 1045, sections 4.8 and 5.7).
 */
import { isGroup } from '../process/pid.ts'
import type { Pending, Process } from '../process/process.ts'
import { isSameRequest, type RequestId } from '../v/request-id.ts'

/** Whether a member can still be expected to reply. Calling Receive again without replying declines the request. */
export function isWorkingOn(member: Process, request: RequestId): boolean {
  for (const thread of member.threads) if (isWorkingOn(thread, request)) return true
  if (member.dead || member.state === 'receiving') return false
  const waitsFor = member.awaiting?.to
  // The member and the sender wait for each other: only the timeout can end that.
  if (waitsFor === request.from) return false
  const matches = (held: Pending | null): boolean => !!held && isSameRequest(held, request)
  if (matches(member.inHand)) return true
  const received = member.received.get(request.from)
  if (received && matches(received)) return member.isServing(received.exchange.entity)
  // Likewise for members that send to their own group at the same time.
  const mayWaitForSender = waitsFor !== undefined && isGroup(waitsFor)
  return !mayWaitForSender && member.queue.some(matches)
}
