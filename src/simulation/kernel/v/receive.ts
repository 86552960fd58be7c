/** Receive takes the oldest queued message, or blocks until one arrives. */
import { ContentSide, Kind } from '../../trace/kinds.ts'
import type { RecordIndex } from '../../trace/record.ts'
import { costOf } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import type { Awaiting, Pending, Process } from '../process/process.ts'
import { resume, switchTo, wake } from '../process/run-process.ts'
import type { Received, ReceivedWithSegment, ReceiveWithinCall } from '../process/system-calls.ts'
import { type Alien, alienOf } from './aliens.ts'
import { finishSend } from './awaiting.ts'
import { emitContent, firstPart } from './grants.ts'
import type { Packet } from './packets.ts'
import { isEarlier } from './request-id.ts'

export function receive(
  kernel: Kernel,
  process: Process,
  inbox: Process['inbox'] = null,
): undefined {
  process.inbox = inbox
  const owner = process.queue.length > 0 ? process : (process.leader ?? process)
  const first = owner.queue.shift()
  if (!first) {
    const began = process.become('receiving')
    if (process.receivesUntil !== null) {
      const leftNs = Math.max(0, process.receivesUntil - kernel.sim.now)
      process.wakeUp = kernel.sim.after(leftNs, timedOut, { kernel, process, began })
    }
    return
  }
  owner.queueChanged(owner.queue.length + 1)
  process.become('ready')
  copyIn(kernel, process, first)
}

export function receiveWithin(
  kernel: Kernel,
  process: Process,
  { timeoutNs }: ReceiveWithinCall['args'],
): undefined {
  process.receivesUntil = kernel.sim.now + timeoutNs
  return receive(kernel, process)
}

interface Waiting {
  readonly kernel: Kernel
  readonly process: Process
  /** The record of the state change that began the wait. */
  readonly began: RecordIndex
}

function timedOut({ kernel, process, began }: Waiting): void {
  process.receivesUntil = null
  kernel.sim.follow(process.become('ready', began))
  wake(kernel, process, null)
}

/** Hands a message to the process or one of its threads if one is blocked in Receive, and otherwise queues it. */
export function deliver(kernel: Kernel, process: Process, pending: Pending): void {
  const receiver = isReceiving(process)
    ? process
    : [...process.threads].find((thread) => isReceiving(thread) && !thread.suspended)
  if (!receiver) {
    process.queue.push(pending)
    process.queueChanged(process.queue.length - 1)
    return
  }
  if (receiver.receivesUntil !== null) kernel.sim.cancel(receiver.wakeUp)
  receiver.become('ready')
  copyIn(kernel, receiver, pending)
}

/** Delivers a Send to a process on the sender's own host. */
export function deliverLocally(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  const target = kernel.process(awaiting.to)
  if (!target || target.dead) return finishSend(kernel, process, 'noSuchProcess', null)
  const queuedRecord = kernel.sim.emit(Kind.queued, awaiting.exchange.entity, target.entity)
  // A local receiver is never silent. The silence begins if the request is transmitted after all.
  awaiting.heardNs = Number.POSITIVE_INFINITY
  awaiting.doubt = null
  const message = awaiting.message as Message
  const pending: Pending = {
    from: process.pid,
    boot: kernel.bootOf(process.pid),
    message,
    exchange: awaiting.exchange,
    sequence: awaiting.sequence,
    hops: awaiting.hops,
    copy: 0,
    firstPart: firstPart(kernel, process, message.grant),
    sender: process,
    queuedRecord,
    taken: false,
    abandoned: false,
  }
  deliver(kernel, target, pending)
}

/** Delivers a new remote request. From now on the alien represents its sender. */
export function deliverFromAlien(
  kernel: Kernel,
  server: Process,
  alien: Alien,
  packet: Packet,
): void {
  alien.take(packet, packet.to)
  deliver(kernel, server, queuedFor(kernel, server, alien, packet))
}

/** Records that a remote request is queued for a receiver, and returns it as that receiver holds it. */
export function queuedFor(
  kernel: Kernel,
  receiver: Process,
  alien: Alien,
  packet: Packet,
): Pending {
  const { from, boot, sequence, hops, exchange } = packet
  const queuedRecord = kernel.sim.emit(Kind.queued, exchange.entity, receiver.entity)
  return {
    from,
    boot,
    message: packet.message as Message,
    exchange,
    sequence,
    hops,
    copy: alien.copy,
    firstPart: packet.carried?.data ?? null,
    sender: null,
    queuedRecord,
    taken: false,
    abandoned: false,
  }
}

export function isReceiving({ state, takesDatagram, frozen }: Process): boolean {
  return state === 'receiving' && !takesDatagram && !frozen
}

interface Copy {
  readonly kernel: Kernel
  readonly process: Process
  readonly pending: Pending
}

/**
 * Charges a copy and a context switch even if the message was already queued. The published rate of a saturated server
 * (558 exchanges a second) implies the same 1.79 ms of processor time as with a single client.
 */
function copyIn(kernel: Kernel, process: Process, pending: Pending): void {
  process.inHand = pending
  const { copyMessage } = kernel.costs
  const cost =
    kernel.options.localTransfer === 'memory' || !pending.sender ? costOf(copyMessage) : 0
  kernel.cpu.kernel(cost, copyMessage.name, copied, { kernel, process, pending })
}

function copied({ kernel, process, pending }: Copy): void {
  if (process.dead) return
  const count = wantedOf(process, pending)
  if (count > 0) {
    const { segment, copyBytes } = kernel.costs
    const copy = pending.sender ? costOf(copyBytes, count) : 0
    kernel.cpu.kernel(costOf(segment) + copy, segment.name, () => {}, undefined)
  }
  switchTo(kernel, process, () => {
    process.become('running')
    received(kernel, process, pending)
  })
}

/** The program now has the message, so the sender is reply-blocked. */
function received(kernel: Kernel, process: Process, pending: Pending): void {
  const { sim } = kernel
  const before = process.received.get(pending.from)
  // A Reply names only the sender, so a request that was overtaken by its next must not take that one's place.
  const isOvertaken = before !== undefined && isEarlier(pending, before)
  if (isOvertaken) releaseAlien(kernel, pending)
  if (pending.abandoned || isOvertaken) {
    process.inHand = null
    return receive(kernel, process, process.inbox)
  }
  sim.emit(Kind.received, pending.exchange.entity, process.entity, 0, pending.queuedRecord)
  process.inHand = null
  pending.taken = true
  const alien = alienOf(kernel, pending)
  // The process can no longer answer the sender's previous request, so that needs no alien.
  const replaced = before && alienOf(kernel, before)
  if (replaced && replaced !== alien) {
    kernel.aliens.free(replaced)
    kernel.aliens.retire(before)
  }
  process.received.set(pending.from, pending)
  alien?.become('received')
  if (pending.exchange.open) pending.exchange.see('reply-blocked')
  process.serves(pending.exchange.entity)
  const { from, message } = pending
  const result: Received | ReceivedWithSegment = process.inbox
    ? { from, message, count: takeFirstPart(kernel, process, pending) }
    : { from, message }
  process.inbox = null
  process.receivesUntil = null
  resume(kernel, process, Object.freeze(result))
}

function releaseAlien(kernel: Kernel, pending: Pending): void {
  alienOf(kernel, pending)?.removeReceiver(kernel.options.alienRetentionNs, kernel.aliens.free)
}

/** How many piggybacked bytes the receiver has asked for. */
function wantedOf({ inbox }: Process, { firstPart }: Pending): number {
  return inbox && firstPart ? Math.min(inbox.size, firstPart.length) : 0
}

/** Copies the piggybacked data to the receiver's buffer. Returns the byte count, or 0 if the buffer is invalid. */
function takeFirstPart(kernel: Kernel, process: Process, pending: Pending): number {
  const { inbox } = process
  const count = wantedOf(process, pending)
  const place = inbox && count > 0 ? process.memory.view(inbox.start, count) : null
  if (!place || !pending.firstPart) return 0
  place.set(pending.firstPart.subarray(0, count))
  process.memory.touch(inbox?.start ?? 0, count)
  if (count === pending.firstPart.length)
    emitContent(kernel, pending.exchange.entity, ContentSide.taken, place)
  return count
}
