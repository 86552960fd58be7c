/**
 * Forward passes a received message to another process, which replies directly to the original sender. If the new
 * receiver is on another host, the sender's kernel is notified and sends the request there itself.
 */
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { IgnoreReason, Kind } from '../../trace/kinds.ts'
import { costOf } from '../costs/costs.ts'
import { sendToGroup } from '../groups/group-send.ts'
import type { Kernel } from '../kernel.ts'
import { isGroup, type Pid } from '../process/pid.ts'
import type { Awaiting, Pending, Process } from '../process/process.ts'
import { fail, resume } from '../process/run-process.ts'
import type { ForwardCall } from '../process/system-calls.ts'
import { type Alien, alienOf, ownAlien, type Redirection } from './aliens.ts'
import { ignore, type Packet } from './packets.ts'
import { deliver, deliverLocally } from './receive.ts'
import { beginAnew, promptLocalSender, transmitRequest } from './retransmit.ts'
import { transmit } from './transmit.ts'

export function forward(
  kernel: Kernel,
  process: Process,
  call: ForwardCall['args'],
): { readonly result: boolean } | undefined {
  const pending = process.received.get(call.from)
  // A group request cannot be forwarded, because that would redirect it away from the other members too.
  if (!pending || pending.group !== undefined) return { result: false }
  if (pending.responder) return fail(kernel, process, 'This transport does not support Forward.')
  process.received.delete(call.from)
  process.inHand = pending
  const { reply } = kernel.costs
  kernel.cpu.kernel(costOf(reply), 'Forward', trapped, { kernel, process, pending, call })
  return undefined
}

interface Forwarding {
  readonly kernel: Kernel
  readonly process: Process
  readonly pending: Pending
  readonly call: ForwardCall['args']
}

function trapped({ kernel, process, pending, call }: Forwarding): void {
  if (process.dead) return
  process.inHand = null
  if (pending.abandoned) return resume(kernel, process, false)
  const { sim } = kernel
  const { exchange, sender } = pending
  const to = kernel.observer.get(call.to) ?? -1
  sim.emit(Kind.forwarded, exchange.entity, process.entity, to)
  process.isDoneWith(exchange.entity)
  if (exchange.open) exchange.see('send-blocked')
  const { message } = call
  const redirection = { message, from: process.pid, to: call.to, hops: pending.hops + 1 }
  if (!sender) forwardRemote(kernel, pending, redirection)
  else if (sender.awaiting?.exchange === exchange)
    redirect(kernel, sender, sender.awaiting, redirection)
  else return resume(kernel, process, false)
  resume(kernel, process, true)
}

/** Forwards a request that came from a remote sender. If that has stopped waiting, no alien is left to tell it. */
function forwardRemote(kernel: Kernel, pending: Pending, redirection: Redirection): void {
  const { message, to, hops } = redirection
  const { aliens, options } = kernel
  const alien = alienOf(kernel, pending)
  const target = kernel.process(to)
  // The sender multicasts to a group itself. A frozen receiver may migrate before it receives the request.
  if (isGroup(to) || !kernel.isLocal(to) || target?.frozen) {
    if (!alien) return
    alien.forwardTo(redirection, options.alienRetentionNs, aliens.free)
    return sendForward(kernel, alien)
  }
  if (!target || target.dead) {
    alien?.orphan(options.alienRetentionNs, aliens.free)
    return promptLocalSender(kernel, pending)
  }
  alien?.forwardLocally(redirection)
  const queuedRecord = kernel.sim.emit(Kind.queued, pending.exchange.entity, target.entity)
  deliver(kernel, target, { ...pending, message, hops, queuedRecord, taken: false })
}

/** Sends FORWARD to the sender's kernel, either at the Forward or in answer to a duplicate request. */
export function sendForward(kernel: Kernel, alien: Alien): void {
  const { redirection, exchange } = alien
  if (!redirection || !exchange) return
  const { from, to, hops, message } = redirection
  transmit(kernel, {
    type: 'FORWARD',
    sequence: alien.sequence,
    hops,
    // A packet tells where its source is, so it must not name a process that has migrated.
    from: kernel.isLocal(from) ? from : kernel.server,
    to: alien.from,
    boundTo: alien.boot,
    argument: to,
    message,
    exchange,
  })
}

/** The sender's kernel redirects the Send to its new receiver, unless it has followed this Forward already. */
export function onForward(kernel: Kernel, packet: Packet, frame: Frame): void {
  const { sequence, hops, message, from, argument } = packet
  const process = kernel.process(packet.to)
  const awaiting = process?.awaiting
  const isNew = awaiting?.kind === 'send' && awaiting.sequence === sequence && awaiting.hops < hops
  if (!process || !isNew || !message) return ignore(kernel, frame, IgnoreReason.nobodyWaits)
  redirect(kernel, process, awaiting, { message, from, to: argument as Pid, hops })
}

function redirect(
  kernel: Kernel,
  sender: Process,
  awaiting: Awaiting,
  { message, to, hops }: Redirection,
): void {
  awaiting.timeout?.stop()
  awaiting.to = to
  // The original grant stays, because only the sender can grant access to its memory.
  awaiting.message = Object.freeze({ ...message, grant: awaiting.message?.grant ?? null })
  awaiting.hops = hops
  beginAnew(kernel, awaiting)
  // A frozen sender may resume on another host, so even a local receiver must serve it through an alien.
  if (sender.frozen) return transmitRequest(kernel, sender, awaiting)
  if (isGroup(to)) return sendToGroup(kernel, sender, awaiting)
  // The receiver may have migrated here with the request, so it must pass the duplicate filter.
  const hasMigratedHere = ownAlien(kernel, sender, awaiting) !== null
  if (kernel.isLocal(to) && !hasMigratedHere) deliverLocally(kernel, sender, awaiting)
  else transmitRequest(kernel, sender, awaiting)
}
