/** Reply never blocks under V. The reply doubles as the acknowledgement, and the alien caches it for a while. */
import { ContentSide, Kind, type MoveRefusalName } from '../../trace/kinds.ts'
import { costOf, SEGMENT_BYTES_MAX } from '../costs/costs.ts'
import { groupReply } from '../groups/group-reply.ts'
import type { Kernel } from '../kernel.ts'
import type { Pending, Process } from '../process/process.ts'
import { blockOn, resume } from '../process/run-process.ts'
import type { ReplyCall, ReplyWithSegmentCall } from '../process/system-calls.ts'
import { type Alien, alienOf, type SavedReply } from './aliens.ts'
import { finishSend, keepAnswer } from './awaiting.ts'
import { emitContent, emitRange, placeSegment, refusalOf, refuse } from './grants.ts'
import { type Carried, segmentCarried } from './packets.ts'
import { messageBytes, type Outgoing, transmit } from './transmit.ts'

export function reply(
  kernel: Kernel,
  process: Process,
  call: ReplyCall['args'] | ReplyWithSegmentCall['args'],
): { readonly result: boolean } | undefined {
  const { cpu, costs } = kernel
  const pending = process.received.get(call.to)
  const refusal = 'count' in call ? check(kernel, process, call, pending) : null
  if (refusal) refuse(kernel, process, call.to, refusal)
  if (!pending || refusal) return { result: false }
  process.received.delete(call.to)
  if (kernel.options.grantCheck === 'off') process.answered.set(call.to, pending)
  process.inHand = pending
  const data = dataOf(process, call)
  const isLocal = data && pending.sender
  const copy = isLocal ? costOf(costs.segment) + costOf(costs.copyBytes, data.length) : 0
  if (copy > 0) cpu.kernel(copy, costs.segment.name, () => {}, undefined)
  const done = { kernel, process, pending, call, data }
  cpu.kernel(costOf(costs.reply), costs.reply.name, trapped, done)
  return undefined
}

function check(
  kernel: Kernel,
  process: Process,
  call: ReplyWithSegmentCall['args'],
  pending: Pending | undefined,
): MoveRefusalName | null {
  if (call.count > SEGMENT_BYTES_MAX && !pending?.responder) return 'tooLong'
  const wanted = { right: 'write', start: call.destination, count: call.count } as const
  const place = { memory: process.memory, here: call.source }
  return refusalOf(kernel, pending ?? null, place, wanted)
}

function dataOf(
  process: Process,
  call: ReplyCall['args'] | ReplyWithSegmentCall['args'],
): Uint8Array | null {
  if (!('count' in call)) return null
  return process.memory.view(call.source, call.count)?.slice() ?? null
}

interface Replying {
  readonly kernel: Kernel
  readonly process: Process
  readonly pending: Pending
  readonly call: ReplyCall['args'] | ReplyWithSegmentCall['args']
  readonly data: Uint8Array | null
}

function trapped({ kernel, process, pending, call, data }: Replying): void {
  if (process.dead) return
  process.inHand = null
  if (pending.abandoned) return resume(kernel, process, false)
  const { sim } = kernel
  const { exchange } = pending
  const segment =
    data && 'count' in call ? segmentCarried(exchange.entity, call.destination, data) : null
  if (segment) {
    const wanted = { right: 'write', start: segment.address, count: segment.total } as const
    emitRange(kernel, exchange.entity, wanted)
    emitContent(kernel, exchange.entity, ContentSide.source, segment.data)
  }
  sim.emit(Kind.replied, exchange.entity, process.entity, messageBytes(kernel, call.message))
  process.isDoneWith(exchange.entity)
  if (pending.responder) {
    const outcome = pending.responder.reply(
      { message: call.message, from: process.pid, segment },
      process,
    )
    if (outcome === 'blocked') return blockOn(kernel, process, 'the acknowledgement of its reply')
  } else if (!pending.sender) {
    const bytes = Math.max(segment?.data.length ?? 0, pending.firstPart?.length ?? 0)
    answerAlien(kernel, process, pending, { call, segment, bytes })
  } else if (pending.group !== undefined) {
    const answer = { from: process.pid, message: call.message }
    groupReply(kernel, pending.sender, answer, pending.sequence, exchange.entity, segment)
  } else if (pending.sender.frozen && pending.sender.awaiting?.exchange === exchange) {
    keepAnswer(pending.sender, { message: call.message, from: process.pid, segment })
  } else if (pending.sender.awaiting?.exchange === exchange) {
    if (segment) placeSegment(kernel, pending.sender, exchange.entity, segment)
    finishSend(kernel, pending.sender, 'replied', call.message, process.pid)
  }
  resume(kernel, process, true)
}

interface Answering {
  readonly call: ReplyCall['args'] | ReplyWithSegmentCall['args']
  readonly segment: Carried | null
  /** The size of the segment that came with the request or goes with the reply. */
  readonly bytes: number
}

function answerAlien(
  kernel: Kernel,
  process: Process,
  pending: Pending,
  { call, segment, bytes }: Answering,
): void {
  const { aliens, costs, options } = kernel
  // In the faulty variant, a late reply passes for the answer to the client's next Send.
  const acceptsLate = options.lateReplies === 'accepted'
  const alien =
    alienOf(kernel, pending) ?? (acceptsLate ? aliens.ofSender(pending.from, pending.boot) : null)
  // The client has stopped waiting for this request.
  if (!alien && !pending.hasLostAlien) return
  const saved = { message: call.message, from: process.pid, segment }
  const afterData = { stage: costs.afterSegmentReply, bytes }
  const after = { after: costs.afterReply, afterData: bytes > 0 ? afterData : undefined }
  const { from, sequence, boot } = alien ?? pending
  const to = { from, sequence, boot, exchange: pending.exchange }
  const jitter = pending.group === undefined ? 0 : options.replyJitterNs
  if (jitter === 0) sendReply(kernel, to, saved, after)
  else {
    const draw = kernel.sim.random(`jitter/${kernel.name}`).below(jitter)
    kernel.sim.after(draw, replyAfterJitter, {
      kernel,
      to,
      saved,
      after,
      incarnation: kernel.incarnation,
    })
  }
  // Without an alien the reply cannot be cached, but copies of the request must still not be delivered.
  if (!alien) aliens.retire(pending)
  else if (options.duplicateTable !== 'off')
    alien.keepReply(saved, options.alienRetentionNs, aliens.free)
  else if (alien.countAnswer()) aliens.free(alien)
}

/** The destination of a REPLY: an alien, or a snapshot of one. */
type Addressee = Pick<Alien, 'from' | 'sequence' | 'boot' | 'exchange'>
type After = Pick<Outgoing, 'after' | 'afterData'>

function replyAfterJitter({
  kernel,
  to,
  saved,
  after,
  incarnation,
}: {
  kernel: Kernel
  to: Addressee
  saved: SavedReply
  after: After
  incarnation: number
}): void {
  if (kernel.on && kernel.incarnation === incarnation) sendReply(kernel, to, saved, after)
}

/** Sends a REPLY, either new or from an alien's cache. */
export function sendReply(
  kernel: Kernel,
  alien: Addressee,
  { message, from, segment }: SavedReply,
  { after, afterData }: After = {},
): void {
  const exchange = alien.exchange
  if (!exchange) return
  transmit(kernel, {
    type: 'REPLY',
    sequence: alien.sequence,
    from,
    to: alien.from,
    boundTo: alien.boot,
    message,
    exchange,
    carried: segment,
    after,
    afterData,
  })
}
