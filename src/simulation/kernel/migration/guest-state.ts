/**
 * The kernel state of a migrating environment, captured while it is frozen. Only its size is simulated on the wire. The
 * content is passed by reference, and used only once those bytes have arrived.
 */
import { NO_EVENT, type Simulation } from '../../engine/simulation.ts'
import type { GroupTransaction } from '../groups/group-transaction.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import { isGroup, logicalHostOf, NO_PROCESS, type Pid, pidOf } from '../process/pid.ts'
import {
  type Awaiting,
  type Counts,
  countsOf,
  type KeptAnswer,
  type Pending,
  type Process,
  type ProcessSpec,
} from '../process/process.ts'
import type { Scope } from '../process/system-calls.ts'
import type { LastRequest } from '../v/alien-pool.ts'
import {
  type Alien,
  type ArrivedRequest,
  alienOf,
  type Redirection,
  type SavedReply,
} from '../v/aliens.ts'
import type { Queued } from '../v/datagrams.ts'
import type { Exchange } from '../v/exchange.ts'
import { allocateAlien } from '../v/reclaim.ts'
import type { Environment } from './environments.ts'

/** The wire sizes of a process descriptor and of each message or reply (design choices). */
const PROCESS_BYTES = 1024
const MESSAGE_BYTES = 128

export interface CapturedProcess {
  readonly spec: ProcessSpec
  readonly pid: Pid
  readonly state: Process['state']
  readonly computing: boolean
  /** The remaining time of its Compute or Delay, ns. */
  readonly left: number
  readonly results: readonly unknown[]
  readonly counts: Counts
  readonly inbox: Process['inbox']
  readonly awaiting: Awaiting | null
  readonly exchange: Exchange | null
  readonly kept: KeptAnswer | null
  /** The progress of each MoveTo into its segment. */
  readonly arrivals: Process['arrivals']
  /** Requests that it has received and not answered. */
  readonly received: readonly Held[]
  readonly groups: readonly { readonly gid: Pid; readonly user: number }[]
  /** Queued group requests. They must migrate too, because their senders may not retransmit them. */
  readonly queued: readonly Held[]
  readonly datagrams: readonly Queued[]
  /** Its last group Send, with the replies that it has not collected. */
  readonly transaction: GroupTransaction | null
  /** The logical ids that it is registered under. */
  readonly names: readonly (readonly [logicalId: number, scope: Scope])[]
}
export interface Held extends ArrivedRequest {
  readonly message: Message
  readonly firstPart: Uint8Array | null
  readonly group: Pid | undefined
  /** Its alien is gone, because its sender has stopped waiting, so it needs none at the new host. */
  readonly isOver: boolean
}
interface Answered extends ArrivedRequest {
  readonly reply: SavedReply
}
interface Forwarded extends ArrivedRequest {
  readonly redirection: Redirection
}
export interface GuestState {
  readonly logicalHost: number
  readonly boot: number
  readonly takenNs: number
  readonly freezes: number
  readonly station: number
  /** The size of its address space, which may be less than the room that the new host has reserved. */
  readonly memoryBytes: number
  /** The new host must not take a late copy of these senders' earlier requests for a new one. */
  readonly lastRequests: readonly LastRequest[]
  readonly processes: readonly CapturedProcess[]
  readonly answered: readonly Answered[]
  readonly forwarded: readonly Forwarded[]
  readonly orphaned: readonly ArrivedRequest[]
}

const taken = new WeakMap<Simulation, GuestState[]>()

export function stateNumber(kernel: Kernel, number: number): GuestState | undefined {
  return taken.get(kernel.sim)?.[number - 1]
}

/** Captures the state. Returns a handle, the size in bytes and the number of messages and replies. */
export function captureState(kernel: Kernel, environment: Environment, answers: boolean) {
  const processes = [...environment.processes].map((process) => processOf(kernel, process))
  const answered = answers ? answeredBy(kernel, environment.logicalHost) : []
  const all = taken.get(kernel.sim) ?? []
  taken.set(kernel.sim, all)
  const { logicalHost } = environment
  const forwarded = answers ? forwardedBy(kernel, logicalHost) : []
  const orphaned = answers ? orphanedAt(kernel, logicalHost) : []
  const boot = kernel.bootOf(pidOf(logicalHost, 0))
  all.push({
    logicalHost,
    boot,
    takenNs: kernel.sim.now,
    freezes: environment.freezes,
    station: kernel.nic.address,
    memoryBytes: environment.memory.all().length,
    lastRequests: answers ? kernel.aliens.latest() : [],
    processes,
    answered,
    forwarded,
    orphaned,
  })
  const messages =
    answered.length +
    forwarded.length +
    orphaned.length +
    processes.reduce((sum, { received, queued }) => sum + received.length + queued.length, 0)
  const bytes = processes.length * PROCESS_BYTES + messages * MESSAGE_BYTES
  return { number: all.length, bytes, messages }
}

function processOf(kernel: Kernel, process: Process): CapturedProcess {
  const { spec, pid, state, computing, inbox, awaiting, exchange, kept, arrivals } = process
  const { transaction } = process
  const left = computing ? kernel.cpu.left(process.entity) : process.leftNs
  return {
    spec,
    pid,
    state,
    computing,
    left,
    results: [...process.results],
    counts: countsOf(process),
    inbox,
    awaiting,
    exchange,
    kept,
    arrivals: arrivals && new Map(arrivals),
    received: [...process.received.values()].map((pending) => heldOf(kernel, pending)),
    queued: process.queue
      .filter(({ group }) => group !== undefined)
      .map((pending) => heldOf(kernel, pending)),
    groups: groupsOf(kernel, process),
    datagrams: [...process.datagrams],
    transaction: transaction && openEnd(transaction),
    names: [...kernel.names]
      .filter(([, entry]) => entry.pid === pid)
      .map(([logicalId, { scope }]) => [logicalId, scope] as const),
  }
}

function groupsOf(kernel: Kernel, process: Process): CapturedProcess['groups'] {
  const its = [...kernel.groups.values()].filter(({ members }) => members.has(process))
  return its.map(({ gid, user }) => ({ gid, user }))
}

function openEnd(of: GroupTransaction): GroupTransaction {
  return { ...of, repliers: new Set(of.repliers), replies: [...of.replies], timer: NO_EVENT }
}

function heldOf(kernel: Kernel, pending: Pending): Held {
  const { from, boot, sequence, hops, exchange, message, firstPart, group } = pending
  const isOver = !pending.sender && !pending.responder && !alienOf(kernel, pending)
  return { from, boot, sequence, hops, exchange, message, firstPart, group, isOver }
}

/**
 * Gives aliens to the migrating processes' requests at local servers. Otherwise a reply would go to the old copy, and a
 * retransmission from the new host would be taken for a new request. Returns false if there are too few.
 */
export function attachAliens(kernel: Kernel, environment: Environment): boolean {
  for (const server of kernel.processes.values()) {
    if (server.environment === environment) continue
    const inHand = server.inHand ? [server.inHand] : []
    for (const pending of [...inHand, ...server.queue, ...server.received.values()])
      if (!attachAlien(kernel, environment, pending)) return false
  }
  return true
}

function attachAlien(kernel: Kernel, { processes }: Environment, pending: Pending): boolean {
  const { from, boot, sender, sequence, taken: received } = pending
  if (!sender || !processes.has(sender)) return true
  const known = kernel.aliens.ofSender(from, boot)
  // Several group members may hold the same request.
  const shared = pending.group !== undefined && known?.hasSeen(pending)
  if (known && (known.sequence > sequence || known.hasSeen(pending)) && !shared) return true
  const alien = known ?? allocateAlien(kernel)
  if (!alien) return false
  if (shared) alien.addReceivers(1)
  else alien.take(pending, pending.group ?? sender.awaiting?.to ?? NO_PROCESS)
  if (received) alien.become('received')
  pending.copy = alien.copy
  pending.sender = null
  return true
}

/** The cached replies of the environment's processes. */
function answeredBy(kernel: Kernel, logicalHost: number): Answered[] {
  return kernel.aliens.aliens.flatMap((alien) => {
    const { from, boot, sequence, hops, exchange } = alien
    if (!exchange) return []
    const request = { from, boot, sequence, hops, exchange }
    return repliesOf(alien, logicalHost).map((reply) => ({ ...request, reply }))
  })
}

/** The requests that its processes have forwarded. A sender that has missed the FORWARD retransmits to the new host. */
function forwardedBy(kernel: Kernel, logicalHost: number): Forwarded[] {
  return kernel.aliens.aliens.flatMap((alien) => {
    const { from, boot, sequence, exchange, redirection, addressee } = alien
    if (!exchange || !redirection) return []
    if (![addressee, redirection.from].map(logicalHostOf).includes(logicalHost)) return []
    return [{ from, boot, sequence, hops: redirection.hops - 1, exchange, redirection }]
  })
}

/** The requests to its processes whose receiver has died. The new host must not take a retransmission for a new request. */
function orphanedAt({ aliens }: Kernel, logicalHost: number): ArrivedRequest[] {
  return aliens.aliens.flatMap(({ from, boot, sequence, hops, exchange, orphaned, addressee }) =>
    exchange && orphaned && !isGroup(addressee) && logicalHostOf(addressee) === logicalHost
      ? [{ from, boot, sequence, hops, exchange }]
      : [],
  )
}

function repliesOf({ state, replies }: Alien, logicalHost: number): SavedReply[] {
  return state === 'free' ? [] : replies.filter(({ from }) => logicalHostOf(from) === logicalHost)
}

/**
 * Drops the cached replies of a departed environment, because duplicates now go to its new host. The reply to a request
 * that was forwarded to it from another local process stays, because those duplicates still come here.
 */
export function forgetAnswers({ aliens }: Kernel, logicalHost: number): void {
  for (const alien of aliens.aliens) {
    const its = repliesOf(alien, logicalHost)
    if (its.length === 0) continue
    const elsewhere = isGroup(alien.addressee) || logicalHostOf(alien.addressee) === logicalHost
    if (!elsewhere && alien.addressee !== NO_PROCESS) continue
    for (const reply of its) alien.replies.splice(alien.replies.indexOf(reply), 1)
    if (alien.state === 'replied' && alien.replies.length === 0) aliens.free(alien)
  }
}
