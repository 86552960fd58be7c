/** The trace records no loss at the receiver for a frame that a crash destroys inside a machine, at either end of its way. */

import { Kind } from '../../simulation/trace/kinds.ts'
import { networkOfFrame } from '../../simulation/trace/networks.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { groupOf } from '../sent-to.ts'
import type { Arrival, LessonRun } from './description.ts'
import { kernelMembers, membersAt } from './process-groups.ts'
import { indexesOf } from './records.ts'

const crashAfter = (trace: Trace, host: EntityId, record: RecordIndex): RecordIndex | undefined =>
  indexesOf(trace, 'crash').find((at) => at > record && trace.entity(at) === host)

/**
 * The record at which a crash destroys a frame that its machine has not finished sending, or NONE. A frame in the transmit
 * queue has its own. One that is still on its way there has none, and is lost with the power, in the record after the crash.
 */
function lossInCrash(trace: Trace, queued: RecordIndex, sender: EntityId): RecordIndex {
  const done = trace.closeOf(queued)
  if (done !== NONE && trace.kind(done) === Kind.frameDone)
    return trace.field(done, 'frameDone', 'outcome') === 'powerLost' ? done : NONE
  const crash = crashAfter(trace, sender, queued)
  return crash === undefined ? NONE : crash + 1
}

/** The machines that a multicast was meant for: its group's members if the trace names any, and else all on its network. */
function listenersOf(
  { trace, setup }: LessonRun,
  queued: RecordIndex,
  sender: EntityId,
): EntityId[] {
  const frame = trace.entity(queued)
  const group = groupOf(trace, frame)
  const members = membersAt(kernelMembers(trace), queued).filter((each) => each.group === group)
  const hosts = setup.networks
    ? networkOfFrame(trace, setup, frame).attachments.map(({ host }) => host)
    : setup.hosts.map(({ entity }) => entity)
  const others = hosts.filter((host) => host !== sender)
  const inGroup = others.filter((host) => members.some((each) => each.host === trace.nameOf(host)))
  return inGroup.length > 0 ? inGroup : others
}

/** Empty unless a crash has destroyed the frame. `addressee` is NONE if it is not for one known machine. */
export function lostWithSender(
  run: LessonRun,
  queued: RecordIndex,
  sender: EntityId,
  addressee: EntityId,
): Arrival<EntityId>[] {
  const at = lossInCrash(run.trace, queued, sender)
  if (at === NONE) return []
  const receivers = addressee === NONE ? listenersOf(run, queued, sender) : [addressee]
  return receivers.map((to) => ({ to, at, lost: 'lost', isLostAtSender: true }))
}

/**
 * A frame arrives when the kernel takes it, so one that is still in the interface is lost with the power, in the record after
 * the crash. A station has no kernel, and its frames arrive at the interface.
 */
export function lostWithReceiver(
  { trace, setup }: LessonRun,
  { to, at, delivered }: Arrival<EntityId>,
): Arrival<EntityId> | undefined {
  if (trace.kind(at) !== Kind.accepted || delivered !== undefined) return undefined
  if (setup.hosts.some(({ entity, station }) => entity === to && station !== undefined))
    return undefined
  const crash = crashAfter(trace, to, at)
  return crash === undefined ? undefined : { to, at: crash + 1, lost: 'host down' }
}
