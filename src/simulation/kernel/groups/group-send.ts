/**
 * A group Send is one packet that reaches every member. The first reply completes it, and later replies queue for
 * GetReply until the next Send.
 */
import { NO_EVENT } from '../../engine/simulation.ts'
import { Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import type { Message } from '../message.ts'
import { isLocalGroup } from '../process/pid.ts'
import type { Awaiting, Process } from '../process/process.ts'
import { ownAlien } from '../v/aliens.ts'
import { finishSend, type Trapped } from '../v/awaiting.ts'
import { firstPart } from '../v/grants.ts'
import { deliver } from '../v/receive.ts'
import { sendReply } from '../v/reply.ts'
import { transmitRequest } from '../v/retransmit.ts'
import { frozenMembers, membersOf } from './groups.ts'

/** Delivers a copy to each local member and multicasts one packet to the rest. */
export function sendToGroup(kernel: Kernel, process: Process, awaiting: Awaiting): void {
  const gid = awaiting.to
  process.transaction = {
    sequence: awaiting.sequence,
    gid,
    exchange: awaiting.exchange,
    repliers: new Set(),
    replies: [],
    timer: NO_EVENT,
  }
  const delivery = { kernel, process, awaiting, delivered: new Set<Process>() }
  awaiting.deliverToMembers = () => void deliverToLocalMembers(delivery)
  const { cause } = kernel.sim
  const here = deliverToLocalMembers(delivery)
  kernel.sim.cause = cause
  if (!isLocalGroup(gid) || !kernel.isLocal(gid)) transmitRequest(kernel, process, awaiting)
  else if (!here) finishSend(kernel, process, 'noSuchProcess', null)
}

export interface GroupDelivery extends Trapped {
  /** Local members that already have the message. */
  readonly delivered: Set<Process>
}

/** Delivers to local members that lack the message, deferring frozen ones. False if there is no local member. */
function deliverToLocalMembers(delivery: GroupDelivery): boolean {
  const { kernel, process, awaiting, delivered } = delivery
  const gid = awaiting.to
  const known = ownAlien(kernel, process, awaiting)
  if (known && known.hops >= awaiting.hops) {
    // A member received it on another host and then migrated here.
    for (const reply of known.replies) sendReply(kernel, known, reply)
    return true
  }
  const frozen = frozenMembers(kernel, gid)
  const awake = membersOf(kernel, gid).filter((member) => member !== process && !member.frozen)
  const { cause } = kernel.sim
  for (const member of awake.filter((each) => !delivered.has(each))) {
    delivered.add(member)
    kernel.sim.cause = cause
    const queuedRecord = kernel.sim.emit(Kind.queued, awaiting.exchange.entity, member.entity)
    deliver(kernel, member, {
      from: process.pid,
      boot: kernel.bootOf(process.pid),
      message: awaiting.message as Message,
      sequence: awaiting.sequence,
      exchange: awaiting.exchange,
      firstPart: firstPart(kernel, process, (awaiting.message as Message).grant),
      hops: awaiting.hops,
      copy: 0,
      sender: process,
      group: gid,
      queuedRecord,
      taken: false,
      abandoned: false,
    })
  }
  kernel.sim.cause = cause
  deferUntilResumed(delivery, frozen, () => {
    const here = deliverToLocalMembers(delivery)
    if (!here && isLocalGroup(gid) && kernel.isLocal(gid))
      finishSend(kernel, process, 'noSuchProcess', null)
  })
  return awake.length + frozen.length > 0
}

/** Defers delivery until frozen local members resume, and retransmits if they resume on another host. */
export function deferUntilResumed(
  { kernel, process, awaiting, delivered }: GroupDelivery,
  frozen: readonly Process[],
  here: () => void,
): void {
  const first = frozen.find((member) => !delivered.has(member))
  const environment = first?.environment
  if (!first || !environment) return
  delivered.add(first)
  const { sim } = kernel
  const { cause } = sim
  sim.emit(Kind.memberPutOff, awaiting.exchange.entity, first.entity)
  sim.cause = cause
  const retry = () => {
    if (process.dead || process.awaiting !== awaiting) return
    const isHere = kernel.environments.get(environment.logicalHost) === environment
    if (isHere && first.frozen) return void environment.deferred.push(retry)
    delivered.delete(first)
    const hasMigrated = !isHere && !(isLocalGroup(awaiting.to) && kernel.isLocal(awaiting.to))
    if (hasMigrated) transmitRequest(kernel, process, awaiting)
    here()
  }
  environment.deferred.push(retry)
}
