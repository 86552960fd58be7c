/**
 * The client's timer. A request is retransmitted every T until it is answered, and fails after N retransmissions in a
 * row go unanswered. Any sign that the server is at work resets the count, so a slow server may take as long as it
 * needs. With Amoeba's probing, the kernel sends ENQUIRE instead of repeating the request.
 */
import { Field } from '../../trace/fields.ts'
import { SEGMENT_BYTES_MAX } from '../costs/costs.ts'
import { frozenMembers, groupAddress, membersOf } from '../groups/groups.ts'
import { isWorkingOn } from '../groups/slow-members.ts'
import type { Kernel } from '../kernel.ts'
import { overdueArgument, SENDER_MOVED } from '../migration/overdue.ts'
import { dropStaleHint } from '../migration/rebinding.ts'
import { isGroup, logicalHostOf, NO_PROCESS } from '../process/pid.ts'
import type { Awaiting, Process } from '../process/process.ts'
import { localSender } from './aliens.ts'
import { firstPart } from './grants.ts'
import { segmentCarried } from './packets.ts'
import type { RequestId } from './request-id.ts'
import { Timeout } from './timeout.ts'
import { type Outgoing, transmit } from './transmit.ts'

function onTimeout(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  if (isPendingLocally(kernel, process, awaiting)) countRetries(kernel, awaiting, 0)
  if (isExhausted(kernel, awaiting)) return awaiting.giveUp()
  countRetries(kernel, awaiting, awaiting.retries + 1)
  dropStaleHint(kernel, awaiting.to, awaiting.retries)
  if (completesLocally(kernel, process, awaiting)) return
  if (probes(kernel, awaiting)) enquire(kernel, process, awaiting)
  else transmitRequest(kernel, process, awaiting)
}

/** Restarts the count and the timer after a REPLY-PENDING or ALIVE. */
export function keepWaiting(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  acknowledged(kernel, awaiting)
  startTimer(kernel, process, awaiting)
}

/** After a Forward, the new receiver gets as many tries as the first one. */
export function beginAnew(kernel: Kernel, awaiting: Awaiting): void {
  countRetries(kernel, awaiting, 0)
  awaiting.heardNs = kernel.sim.now
  // The sender's old copy may have followed this Forward long ago.
  if (awaiting.doubt?.freeze !== SENDER_MOVED) awaiting.doubt = null
  awaiting.boundTo = 0
  awaiting.serverBoot = kernel.incarnations.get(logicalHostOf(awaiting.to)) ?? 0
}

/** A move of the client's segment also shows that the server is at work. The running timer is extended. */
export function extendTimeout(kernel: Kernel, awaiting: Awaiting): void {
  acknowledged(kernel, awaiting)
  if (awaiting.timeout?.isSet) awaiting.timeout.start(timeoutNs(kernel, awaiting))
}

/**
 * After a migration that failed, a sender can be on the host of its own alien without a timer. It would then never
 * learn that the receiver has died, so its kernel asks at once.
 */
export function promptLocalSender(kernel: Kernel, request: RequestId): void {
  const sender = localSender(kernel, request)
  if (sender?.awaiting && !sender.awaiting.timeout?.isSet && !sender.kept)
    transmitRequest(kernel, sender, sender.awaiting)
}

// Packets -----------------------------------------------------------------------------------------

/** Transmits a request, for the first time or again. */
export function transmitRequest(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  const { options, bindings } = kernel
  // Another process of this host may bind to a later boot meanwhile, which this request must not reach.
  if (options.binding === 'checked' && awaiting.to !== NO_PROCESS && !isGroup(awaiting.to))
    awaiting.boundTo ||= bindings.get(logicalHostOf(awaiting.to)) ?? 0
  const first = awaiting.transmissions === 0
  transmitAndTime(kernel, process, awaiting, {
    type: awaiting.control ? CONTROLS[awaiting.control.op] : REQUESTS[awaiting.kind],
    argument: awaiting.argument || overdueArgument(kernel, awaiting),
    boundTo: awaiting.boundTo,
    message: awaiting.message,
    address: addressFor(kernel, awaiting),
    after: first ? kernel.costs.afterSend : undefined,
    ...segmentOf(kernel, process, awaiting, first),
  })
}

/**
 * The probe names the server's incarnation, because a later one would not know the request. At a first contact it
 * names none, so a rebooted server gets the request again, as it would from a retransmission.
 */
function enquire(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  transmitAndTime(kernel, process, awaiting, {
    type: 'ENQUIRE',
    boundTo: awaiting.serverBoot,
    message: null,
  })
}

/** The timer starts when the interface has the frame, so the kernel's own work does not count against it. */
function transmitAndTime(
  kernel: Kernel,
  process: Process,
  awaiting: Awaiting,
  what: Pick<Outgoing, 'type' | 'message'> & Partial<Outgoing>,
): void {
  const { sequence, hops } = awaiting
  awaiting.transmissions++
  transmit(kernel, {
    sequence,
    hops,
    from: process.pid,
    to: awaiting.to,
    exchange: awaiting.exchange,
    handedOver: () => {
      // A Forward may have brought the request to this host meanwhile, where it needs no timer.
      if (process.awaiting !== awaiting || awaiting.hops !== hops) return
      const { now } = kernel.sim
      if (awaiting.transmissions === 1 || awaiting.heardNs > now) awaiting.heardNs = now
      startTimer(kernel, process, awaiting)
    },
    ...what,
  })
}

const REQUESTS = {
  send: 'SEND',
  getPid: 'GETPID',
  destroy: 'DESTROY',
  group: 'GROUP_QUERY',
} as const
const CONTROLS = {
  suspend: 'SUSPEND',
  resume: 'RESUME',
  destroy: 'DESTROY',
  query: 'QUERY',
} as const

/** GetPid is broadcast and a group request multicast. Otherwise `transmit` looks up the address. */
function addressFor(kernel: Kernel, awaiting: Awaiting): number | undefined {
  if (awaiting.kind === 'getPid') return kernel.network.preset.broadcast
  return isGroup(awaiting.to) ? groupAddress(kernel, awaiting.to) : undefined
}

/** A granted segment adds processor work to a SEND and, if it is readable, its first part. */
function segmentOf(
  kernel: Kernel,
  process: Process,
  awaiting: Awaiting,
  first: boolean,
): Partial<Outgoing> {
  const grant = awaiting.kind === 'send' ? (awaiting.message?.grant ?? null) : null
  if (!grant || kernel.options.segments === 'off') return {}
  const bytes = Math.min(grant.length, SEGMENT_BYTES_MAX)
  const data = firstPart(kernel, process, grant)
  return {
    ...(data ? { carried: segmentCarried(awaiting.exchange.entity, grant.start, data) } : {}),
    ...(first ? { afterData: { stage: kernel.costs.afterSegment, bytes } } : {}),
  }
}

// Timer and retry count ---------------------------------------------------------------------------

function startTimer(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  awaiting.timeout ??= new Timeout(kernel, awaiting.exchange, () =>
    onTimeout(kernel, process, awaiting),
  )
  awaiting.timeout.stop()
  awaiting.timeout.start(timeoutNs(kernel, awaiting))
}

function probes(kernel: Kernel, awaiting: Awaiting): boolean {
  return kernel.options.liveness === 'probe' && awaiting.kind === 'send' && !isGroup(awaiting.to)
}

function timeoutNs(kernel: Kernel, awaiting: Awaiting): number {
  const { sim, options } = kernel
  if (!probes(kernel, awaiting)) return options.retransmitNs
  // The silence may have run out while the probe waited for the processor.
  const leftNs = Math.max(0, awaiting.heardNs + options.silenceNs - sim.now)
  return Math.min(awaiting.intervalNs, leftNs)
}

function isExhausted(kernel: Kernel, awaiting: Awaiting): boolean {
  const { retriesMax, silenceNs, groupProbes } = kernel.options
  if (awaiting.retries >= (awaiting.kind === 'group' ? groupProbes - 1 : retriesMax)) return true
  return probes(kernel, awaiting) && kernel.sim.now >= awaiting.heardNs + silenceNs
}

function countRetries(kernel: Kernel, awaiting: Awaiting, retries: number): void {
  kernel.sim.change(awaiting.exchange.entity, Field.retries, awaiting.retries, retries)
  awaiting.retries = retries
}

/** The server has the request, so probing slows down, though never so far that the retries outlast the silence limit. */
function acknowledged(kernel: Kernel, awaiting: Awaiting): void {
  const { enquireNs, probeNs, silenceNs, retransmitNs, retriesMax } = kernel.options
  const longestNs = Math.max(enquireNs, Math.floor(silenceNs / (retriesMax + 1)))
  countRetries(kernel, awaiting, 0)
  awaiting.heardNs = kernel.sim.now
  // A frozen receiver does not have the request, so it must be asked again soon.
  awaiting.intervalNs = awaiting.doubt ? retransmitNs : Math.min(probeNs, longestNs)
}

// Local members of a group ------------------------------------------------------------------------

/** A member on this host is frozen or still working: the local equivalent of a REPLY-PENDING. */
function isPendingLocally(
  kernel: Kernel,
  sender: Process,
  { kind, to, sequence }: Awaiting,
): boolean {
  if (kernel.options.liveness === 'bare-timeout' || !isGroup(to)) return false
  if (frozenMembers(kernel, to).length > 0) return true
  const request = { from: sender.pid, boot: kernel.bootOf(sender.pid), sequence }
  return kind === 'send' && membersOf(kernel, to).some((member) => isWorkingOn(member, request))
}

/** Delivers to the local members that lack the request. Returns true if that completes it. */
function completesLocally(kernel: Kernel, process: Process, awaiting: Awaiting): boolean {
  const { cause } = kernel.sim
  awaiting.deliverToMembers?.()
  if (process.awaiting !== awaiting) return true
  kernel.sim.cause = cause
  return false
}
