/**
 * The kernel state of a migrating environment, captured while it is frozen. Only its size is simulated on the wire. The
 * content is passed by reference, and used only once those bytes have arrived.
 */
import { NO_EVENT, type Simulation } from '../../engine/simulation.ts'
import type { GroupTransaction } from '../groups/group-transaction.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import { isGroup, logicalHostOf, NO_PROCESS, type Pid } from '../process/pid.ts'
import type { Awaiting, KeptAnswer, Pending, Process, ProcessSpec } from '../process/process.ts'
import type { Scope } from '../process/system-calls.ts'
import type { Alien, SavedReply } from '../v/aliens.ts'
import type { Queued } from '../v/datagrams.ts'
import type { Exchange } from '../v/exchange.ts'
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
  readonly counts: Pick<Process, 'sequence' | 'queries' | 'destroys' | 'moves' | 'transmitted'>
  readonly inbox: Process['inbox']
  readonly awaiting: Awaiting | null
  readonly exchange: Exchange | null
  readonly kept: KeptAnswer | null
  /** The progress of a MoveTo into its segment. */
  readonly arrival: Process['arrival']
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
/** Identifies a request and where its reply goes. */
export interface Sender {
  readonly from: Pid
  readonly boot: number
  readonly sequence: number
  readonly hops: number
  readonly exchange: Exchange
}
export interface Held extends Sender {
  readonly message: Message
  readonly firstPart: Uint8Array | null
  readonly group: Pid | undefined
}
interface Answered extends Sender {
  readonly reply: SavedReply
}
export interface GuestState {
  readonly logicalHost: number
  readonly processes: readonly CapturedProcess[]
  readonly answered: readonly Answered[]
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
  all.push({ logicalHost: environment.logicalHost, processes, answered })
  const messages =
    answered.length +
    processes.reduce((sum, { received, queued }) => sum + received.length + queued.length, 0)
  const bytes = processes.length * PROCESS_BYTES + messages * MESSAGE_BYTES
  return { number: all.length, bytes, messages }
}

function processOf(kernel: Kernel, process: Process): CapturedProcess {
  const { spec, pid, state, computing, inbox, awaiting, exchange, kept, arrival } = process
  const { sequence, queries, destroys, moves, transmitted, transaction } = process
  const left = computing ? kernel.cpu.left(process.entity) : process.leftNs
  return {
    spec,
    pid,
    state,
    computing,
    left,
    results: [...process.results],
    counts: { sequence, queries, destroys, moves, transmitted },
    inbox,
    awaiting,
    exchange,
    kept,
    arrival,
    received: [...process.received.values()].map((pending) => heldOf(kernel, process, pending)),
    queued: process.queue
      .filter(({ group }) => group !== undefined)
      .map((pending) => heldOf(kernel, process, pending)),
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

function heldOf(kernel: Kernel, process: Process, pending: Pending): Held {
  const { from, sequence, exchange, message, firstPart, alien, group } = pending
  const boot = alien?.boot ?? kernel.bootOf(from)
  const hops = hopsOf(process, pending)
  return { from, boot, sequence, hops, exchange, message, firstPart, group }
}

/** The request's forwarding count at this process, so that the new host recognises a duplicate. */
function hopsOf({ pid }: Process, { alien, sender, exchange, group }: Pending): number {
  if (!alien) return sender?.awaiting?.exchange === exchange ? sender.awaiting.argument : 0
  return alien.hops + (group === undefined && isForwarded(alien, pid) ? 1 : 0)
}

/** Whether the addressee forwarded the request locally, which its sender does not know. */
export function isForwarded({ addressee }: Alien, to: Pid): boolean {
  return addressee !== NO_PROCESS && addressee !== to
}

/**
 * Gives aliens to the migrating processes' requests at local servers. Otherwise a reply would go to the old copy, and a
 * retransmission from the new host would be taken for a new request.
 */
export function attachAliens(kernel: Kernel, environment: Environment): void {
  for (const server of kernel.processes.values()) {
    if (server.environment === environment) continue
    const inHand = server.inHand ? [server.inHand] : []
    for (const pending of [...inHand, ...server.queue, ...server.received.values()])
      attachAlien(kernel, environment, pending)
  }
}

function attachAlien(kernel: Kernel, { processes }: Environment, pending: Pending): void {
  const { from, sender, sequence, exchange, taken: received } = pending
  if (!sender || !processes.has(sender)) return
  const boot = kernel.bootOf(from)
  const known = kernel.aliens.of(from, boot)
  // Several group members may hold the same request.
  const shared = pending.group !== undefined && known?.sequence === sequence
  if (known && known.sequence >= sequence && !shared) return
  const alien = known ?? kernel.aliens.allocate()
  if (!alien) return
  if (shared) alien.addReceivers(1)
  else {
    alien.take(from, boot, sequence, exchange)
    alien.addressee = sender.awaiting?.to ?? NO_PROCESS
    alien.hops = sender.awaiting?.argument ?? 0
  }
  if (received) alien.become('received')
  pending.alien = alien
  pending.sender = null
}

/** The cached replies of the environment's processes. */
function answeredBy(kernel: Kernel, logicalHost: number): Answered[] {
  return kernel.aliens.aliens.flatMap((alien) => {
    const { sender: from, boot, sequence, hops, exchange, addressee } = alien
    if (!exchange) return []
    return repliesOf(alien, logicalHost).map((reply) => {
      const forwarded = !isGroup(addressee) && isForwarded(alien, reply.from)
      return { from, boot, sequence, hops: hops + (forwarded ? 1 : 0), exchange, reply }
    })
  })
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
