/** Rebuilds a migrating guest from its pages and kernel state. The new copy is frozen and keeps its identifiers. */
import { Field } from '../../trace/fields.ts'
import { NONE } from '../../trace/record.ts'
import { addMember } from '../groups/groups.ts'
import type { Kernel } from '../kernel.ts'
import { Memory } from '../process/memory.ts'
import { isGroup, type Pid, pidOf } from '../process/pid.ts'
import type { Pending, Process } from '../process/process.ts'
import { type Alien, type ArrivedRequest, alienOf } from '../v/aliens.ts'
import { finishSend } from '../v/awaiting.ts'
import { register } from '../v/naming.ts'
import { allocateAlien, makeRoom } from '../v/reclaim.ts'
import { place } from './environments.ts'
import { type CapturedProcess, type GuestState, type Held, stateNumber } from './guest-state.ts'
import type { GuestCall } from './migration-calls.ts'
import { SENDER_MOVED } from './overdue.ts'
import { replay } from './replay.ts'

/** Returns false if the state or some of the memory is missing, the logical host is already here, or there are too few free aliens. */
export function adopt(kernel: Kernel, { image, state: number }: GuestCall['args']): boolean {
  const state = stateNumber(kernel, number)
  const bytes = kernel.process(image.of)?.memory.view(image.start, image.count)
  if (!state || !bytes || kernel.environments.has(state.logicalHost)) return false
  if (bytes.length < state.memoryBytes || !makeRoom(kernel, aliensWanted(state))) return false
  const memory = new Memory()
  const { logicalHost, freezes, station: cameFrom } = state
  const processes = new Set<Process>()
  const here = { moved: true, elsewhere: false, deferred: [] }
  const environment = { logicalHost, memory, processes, freezes, cameFrom, ...here }
  kernel.environments.set(logicalHost, environment)
  kernel.guestBoots.set(logicalHost, state.boot)
  for (const last of state.lastRequests) kernel.aliens.remember(last)
  const { cause } = kernel.sim
  for (const taken of state.processes) {
    kernel.sim.cause = cause
    const made = place(kernel, environment, taken.spec, taken.pid)
    replay(made.program, taken.results, memory)
    restoreProcess(kernel, made, taken)
    // From then on, an answer may have reached only the old copy.
    if (made.awaiting)
      made.awaiting.doubt = {
        sinceNs: made.awaiting.doubt?.sinceNs ?? state.takenNs,
        freeze: SENDER_MOVED,
      }
  }
  // The transferred pages overwrite whatever the replay wrote.
  memory.restore(bytes.subarray(0, state.memoryBytes))
  for (const answered of state.answered) {
    kernel.sim.cause = cause
    restoreReply(kernel, answered)
  }
  for (const forwarded of state.forwarded) {
    kernel.sim.cause = cause
    const { redirection } = forwarded
    const alien = alienFor(kernel, forwarded, redirection.from)
    alien?.forwardTo(redirection, kernel.options.alienRetentionNs, kernel.aliens.free)
  }
  for (const orphaned of state.orphaned) {
    kernel.sim.cause = cause
    const alien = alienFor(kernel, orphaned, pidOf(logicalHost, 0))
    alien?.orphan(kernel.options.alienRetentionNs, kernel.aliens.free)
  }
  kernel.sim.cause = cause
  return true
}

function aliensWanted({ processes, answered, forwarded, orphaned }: GuestState): number {
  const held = processes.flatMap(({ received, queued }) => [...received, ...queued])
  const remembered = answered.length + forwarded.length + orphaned.length
  return remembered + held.filter((each) => !each.isOver).length
}

function restoreProcess(kernel: Kernel, process: Process, taken: CapturedProcess): void {
  const { state, computing, left, counts, inbox, awaiting, exchange, kept, arrivals } = taken
  process.freeze()
  process.state = state
  process.computing = computing
  process.leftNs = left
  Object.assign(process, counts)
  process.inbox = inbox
  process.kept = kept
  process.arrivals = arrivals
  for (const { gid, user } of taken.groups) addMember(kernel, process, gid, user, 0)
  for (const [logicalId, scope] of taken.names) register(kernel, process, logicalId, scope)
  for (const held of taken.received) restoreReceived(kernel, process, held)
  for (const held of taken.queued) process.queue.push(pendingOf(kernel, process, held))
  if (process.queue.length > 0) process.queueChanged(0)
  process.datagrams.push(...taken.datagrams)
  process.transaction = taken.transaction
  if (!awaiting || !exchange) return
  process.exchange = exchange
  process.awaiting = {
    ...awaiting,
    giveUp: () => finishSend(kernel, process, 'noAnswer', null),
    retries: 0,
    train: null,
    timeout: null,
  }
  exchange.movedTo(process.entity)
  kernel.sim.change(process.entity, Field.awaits, -1, exchange.entity)
}

/** Restores a received request. Its sender is served through an alien, even if it is on this host. */
function restoreReceived(kernel: Kernel, process: Process, held: Held): void {
  const pending = { ...pendingOf(kernel, process, held), taken: true }
  alienOf(kernel, pending)?.become('received')
  process.received.set(held.from, pending)
  process.serves(held.exchange.entity)
}

function pendingOf(kernel: Kernel, { pid }: Process, held: Held): Pending {
  const { from, boot, sequence, hops, exchange, message, firstPart, group } = held
  const alien = held.isOver ? null : alienFor(kernel, held, group ?? pid)
  return {
    from,
    boot,
    hops,
    message,
    exchange,
    sequence,
    firstPart,
    copy: alien?.copy ?? 0,
    sender: null,
    ...(group === undefined ? {} : { group }),
    queuedRecord: NONE,
    taken: false,
    abandoned: false,
  }
}

/** Restores a cached reply. It shares the alien of any local group member that has the same request. */
function restoreReply(kernel: Kernel, answered: GuestState['answered'][number]): void {
  const { from, boot, reply } = answered
  const { aliens, options } = kernel
  const known = aliens.ofSender(from, boot)
  if (known?.hasSeen(answered)) return void known.replies.push(reply)
  const alien = alienFor(kernel, answered, reply.from)
  alien?.keepReply(reply, options.alienRetentionNs, aliens.free)
}

/** Returns null if the sender's alien already holds this Send or a later one. Members of a group share one alien. */
function alienFor(kernel: Kernel, request: ArrivedRequest, addressee: Pid): Alien | null {
  const known = kernel.aliens.ofSender(request.from, request.boot)
  if (known?.hasSeen(request)) {
    if (!isGroup(addressee)) return null
    known.addReceivers(1)
    return known
  }
  if (known && known.sequence > request.sequence) return null
  const alien = known ?? allocateAlien(kernel)
  alien?.take(request, addressee)
  return alien
}
