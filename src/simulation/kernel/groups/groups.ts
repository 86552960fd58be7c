/**
 * Process groups, after the abstract of Cheriton and Zwaenepoel 1985 and what is recalled of V. Each kernel knows only
 * its local members, so there is no global membership list. A group exists if some kernel answers for it; a kernel
 * without members stays silent.
 */
import type { NetworkPreset } from '../../hardware/ethernet/network-presets.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field } from '../../trace/fields.ts'
import { Kind, LeaveReason } from '../../trace/kinds.ts'
import type { EntityId } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'
import { isLocalGroup, logicalHostOf, type Pid } from '../process/pid.ts'
import type { Pending, Process } from '../process/process.ts'
import { alienOf } from '../v/aliens.ts'

/** What one kernel knows of a group: its local members, and who may join. */
export interface LocalGroup {
  readonly gid: Pid
  /** The only user who may join, or 0 if the group is unrestricted. */
  readonly user: number
  readonly members: Map<Process, EntityId>
}

/** V's multicast prefix on the 10 Mb Ethernet, 09-00-56-FF (published). The group's low 16 bits follow it. */
const MULTICAST_PREFIX = 0x090056ff0000

/** The station address that a message to the group is sent to. */
export function groupAddress(kernel: Kernel, gid: Pid): number {
  if (isLocalGroup(gid)) return kernel.addressOf(logicalHostOf(gid))
  return multicastOf(kernel.network.preset, gid)
}

/** Falls back to broadcast on a network without multicast. */
export function multicastOf(preset: NetworkPreset, gid: Pid): number {
  return preset.addressBytes === 1 ? preset.broadcast : MULTICAST_PREFIX + (gid % 0x10000)
}

/** Returns a group's entity. A group that the document does not name is named after its number. */
export function groupEntity(kernel: Kernel, gid: Pid): EntityId {
  const known = kernel.observer.get(gid)
  if (known !== undefined) return known
  const { sim } = kernel
  const run = sim.entities.parentOf(kernel.host)
  const entity = sim.entity(EntityType.group, run, 'group', gid % 0x4000)
  kernel.observer.set(gid, entity)
  return entity
}

/** The local members that receive a message to the group. */
export function membersOf(kernel: Kernel, gid: Pid): readonly Process[] {
  if (kernel.options.groupMatch === 'identifier')
    return [...(kernel.groups.get(gid)?.members.keys() ?? [])]
  const address = groupAddress(kernel, gid)
  const sharing = [...kernel.groups.values()].filter(
    (group) => groupAddress(kernel, group.gid) === address,
  )
  return sharing.flatMap(({ members }) => [...members.keys()])
}

/** Local members that are frozen and have not resumed elsewhere. */
export function frozenMembers(kernel: Kernel, gid: Pid): readonly Process[] {
  const here = ({ frozen, environment }: Process) => frozen && !environment?.elsewhere
  return membersOf(kernel, gid).filter(here)
}

/** Adds a local member. The interface starts to accept the group's address with the first one. */
export function addMember(
  kernel: Kernel,
  process: Process,
  gid: Pid,
  user: number,
  frames: number,
): void {
  const { sim } = kernel
  const group = kernel.groups.get(gid) ?? { gid, user, members: new Map<Process, EntityId>() }
  if (group.members.size === 0) {
    kernel.groups.set(gid, group)
    listen(kernel, gid)
  }
  const entity = groupEntity(kernel, gid)
  const membership = membershipEntity(kernel, process, gid)
  group.members.set(process, membership)
  sim.emit(Kind.joined, entity, process.entity, frames)
  sim.change(membership, Field.memberOf, -1, entity)
}

function membershipEntity(kernel: Kernel, process: Process, gid: Pid): EntityId {
  const known = process.memberships.get(gid)
  if (known !== undefined) return known
  const { sim } = kernel
  const name = sim.entities.nameOf(groupEntity(kernel, gid))
  const entity = sim.entity(EntityType.membership, process.entity, name)
  process.memberships.set(gid, entity)
  return entity
}

/** Removes a member and its queued group messages. False if it was not a member. */
export function removeMember(
  kernel: Kernel,
  process: Process,
  gid: Pid,
  reason: number = LeaveReason.left,
): boolean {
  const group = kernel.groups.get(gid)
  const membership = group?.members.get(process)
  if (!group || membership === undefined) return false
  const { sim } = kernel
  const entity = groupEntity(kernel, gid)
  group.members.delete(process)
  forget(kernel, process, gid)
  sim.emit(Kind.left, entity, process.entity, reason)
  sim.change(membership, Field.memberOf, entity, -1)
  if (group.members.size === 0) {
    kernel.groups.delete(gid)
    if (reason !== LeaveReason.crash) stopListening(kernel, gid)
  }
  return true
}

/** Discards the group's messages from the process's queue. */
function forget(kernel: Kernel, process: Process, gid: Pid): void {
  const before = process.queue.length
  for (let i = before - 1; i >= 0; i--) {
    const pending = process.queue[i] as Pending
    if (pending.group !== gid) continue
    process.queue.splice(i, 1)
    alienOf(kernel, pending)?.removeReceiver(kernel.options.alienRetentionNs, kernel.aliens.free)
  }
  if (process.queue.length < before) process.queueChanged(before)
}

/** No other kernel is notified. */
export function leaveAll(kernel: Kernel, process: Process, reason: number): void {
  for (const gid of [...kernel.groups.keys()]) removeMember(kernel, process, gid, reason)
}

function listen(kernel: Kernel, gid: Pid): void {
  if (!isLocalGroup(gid)) kernel.nic.join(groupAddress(kernel, gid))
}

/** Groups may share an address, so the interface drops it only with the last of them. */
function stopListening(kernel: Kernel, gid: Pid): void {
  if (isLocalGroup(gid)) return
  const address = groupAddress(kernel, gid)
  for (const other of kernel.groups.keys())
    if (!isLocalGroup(other) && groupAddress(kernel, other) === address) return
  kernel.nic.leave(address)
}
