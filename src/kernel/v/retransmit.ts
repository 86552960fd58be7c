/**
 * The client's timer. A request is sent again until it is answered or N copies were not; a kernel that probes asks
 * instead, at fixed intervals, whether the receiver's kernel still has it.
 */

import { Field } from '../../trace/fields.ts'
import { SEGMENT_BYTES_MAX } from '../costs/costs.ts'
import { frozenMembers, groupAddress, membersOf } from '../groups/groups.ts'
import { isWorkingOn } from '../groups/slow-members.ts'
import type { Kernel } from '../kernel.ts'
import { dropStaleHint } from '../migration/rebinding.ts'
import { isGroup, logicalHostOf } from '../process/pid.ts'
import type { Awaiting, Process } from '../process/process.ts'
import { firstPart } from './grants.ts'
import { segmentCarried } from './packets.ts'
import { Timeout } from './timeout.ts'
import { type Outgoing, transmit } from './transmit.ts'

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

/** Everybody for a name, the group's own address for a group; else where the receiver's logical host is. */
function addressFor(kernel: Kernel, awaiting: Awaiting): { readonly address?: number } {
  if (awaiting.kind === 'getPid') return { address: kernel.network.preset.broadcast }
  return isGroup(awaiting.to) ? { address: groupAddress(kernel, awaiting.to) } : {}
}

export function transmitRequest(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  const query = awaiting.kind !== 'send'
  const bound =
    kernel.options.binding === 'checked' && !isGroup(awaiting.to)
      ? (kernel.bindings.get(logicalHostOf(awaiting.to)) ?? 0)
      : 0
  const first = awaiting.transmissions === 0
  transmitAndTime(kernel, process, awaiting, {
    type: awaiting.control ? CONTROLS[awaiting.control.op] : REQUESTS[awaiting.kind],
    argument: awaiting.argument,
    boundTo: query ? 0 : bound,
    message: awaiting.message,
    ...addressFor(kernel, awaiting),
    ...(first ? { after: kernel.costs.afterSend } : {}),
    ...segmentOf(kernel, process, awaiting, first),
  })
}

/** What a granted segment adds to a SEND: its first part, where it may be read, and work of its own. */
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

/** Bound to the life of the receiver's machine that the request went to: another one knows nothing of it. */
function enquire(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  transmitAndTime(kernel, process, awaiting, {
    type: 'ENQUIRE',
    boundTo: awaiting.serverBoot,
    message: null,
  })
}

function transmitAndTime(
  kernel: Kernel,
  process: Process,
  awaiting: Awaiting,
  what: Pick<Outgoing, 'type' | 'message'> & Partial<Outgoing>,
): void {
  awaiting.transmissions++
  transmit(kernel, {
    sequence: awaiting.sequence,
    from: process.pid,
    to: awaiting.to,
    exchange: awaiting.exchange,
    handedOver: () => {
      if (process.awaiting !== awaiting) return
      if (awaiting.transmissions === 1) awaiting.heardNs = kernel.sim.now
      startTimer(kernel, process, awaiting)
    },
    ...what,
  })
}

function probes(kernel: Kernel, awaiting: Awaiting): boolean {
  return kernel.options.liveness === 'probe' && awaiting.kind === 'send' && !isGroup(awaiting.to)
}

function timeoutNs(kernel: Kernel, awaiting: Awaiting): number {
  const { sim, options } = kernel
  return probes(kernel, awaiting)
    ? Math.min(awaiting.intervalNs, awaiting.heardNs + options.silenceNs - sim.now)
    : options.retransmitNs
}

/** A new timer for what has just gone out, or for the word that the receiver is at work. */
function startTimer(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  awaiting.timeout ??= new Timeout(kernel, awaiting.exchange, () =>
    onTimeout(kernel, process, awaiting),
  )
  awaiting.timeout.stop()
  awaiting.timeout.start(timeoutNs(kernel, awaiting))
}

function onTimeout(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  if (isPendingLocally(kernel, process, awaiting)) countRetries(kernel, awaiting, 0)
  if (isExhausted(kernel, awaiting)) return awaiting.giveUp()
  countRetries(kernel, awaiting, awaiting.retries + 1)
  dropStaleHint(kernel, awaiting.to, awaiting.retries)
  const { cause } = kernel.sim
  awaiting.deliverToMembers?.()
  if (process.awaiting !== awaiting) return
  kernel.sim.cause = cause
  if (probes(kernel, awaiting)) enquire(kernel, process, awaiting)
  else transmitRequest(kernel, process, awaiting)
}

/** A member on this host is frozen or still working: the local equivalent of a REPLY-PENDING. */
function isPendingLocally(
  kernel: Kernel,
  sender: Process,
  { kind, to, sequence }: Awaiting,
): boolean {
  if (kernel.options.liveness === 'bare-timeout' || !isGroup(to)) return false
  if (frozenMembers(kernel, to).length > 0) return true
  return (
    kind === 'send' &&
    membersOf(kernel, to).some((member) => isWorkingOn(member, sender.pid, sequence))
  )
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
  const { enquireNs, probeNs, silenceNs, retriesMax } = kernel.options
  const longestNs = Math.max(enquireNs, Math.floor(silenceNs / (retriesMax + 1)))
  countRetries(kernel, awaiting, 0)
  awaiting.heardNs = kernel.sim.now
  awaiting.intervalNs = Math.min(probeNs, longestNs)
}

/** Its segment is being moved to or from: the receiver is at work, and the same timer begins again. */
export function extendTimeout(kernel: Kernel, awaiting: Awaiting): void {
  acknowledged(kernel, awaiting)
  if (awaiting.timeout?.isSet) awaiting.timeout.start(timeoutNs(kernel, awaiting))
}

/** REPLY-PENDING or ALIVE: the receiver is there and at work; the count begins again. */
export function keepWaiting(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  acknowledged(kernel, awaiting)
  startTimer(kernel, process, awaiting)
}
