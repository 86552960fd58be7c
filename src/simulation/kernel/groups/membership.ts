/**
 * CreateGroup, JoinGroup, LeaveGroup and QueryGroup. If the local table lacks the group, the kernel multicasts a query,
 * and concludes after a few unanswered tries that the group does not exist.
 */
import type { Outcome } from '../../engine/program.ts'
import type { Frame } from '../../hardware/ethernet/frame.ts'
import { IgnoreReason, JoinRefusal, Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import {
  GROUP_NUMBERS,
  groupOf,
  isLocalGroup,
  logicalHostOf,
  NO_PROCESS,
  type Pid,
  STATIC_GROUPS,
} from '../process/pid.ts'
import type { Process } from '../process/process.ts'
import { wake } from '../process/run-process.ts'
import type {
  CreateGroupCall,
  GroupKnown,
  JoinGroupCall,
  JoinResult,
  LeaveGroupCall,
  QueryGroupCall,
} from '../process/system-calls.ts'
import { closeKernelRequest, sendKernelRequest } from '../v/kernel-request.ts'
import { ignore, type Packet } from '../v/packets.ts'
import { transmit } from '../v/transmit.ts'
import { addMember, groupEntity, removeMember } from './groups.ts'

/** How many numbers CreateGroup tries before it gives up. */
const TRIES = 8

type OnGroupAnswer = (known: GroupKnown) => void

export function createGroup(
  kernel: Kernel,
  process: Process,
  call: CreateGroupCall['args'],
): Outcome {
  const user = call.restricted ? process.spec.user : 0
  if (!call.local) return tryNumber(kernel, process, user, 1, call.identifier)
  const numbers = Array.from({ length: GROUP_NUMBERS }, (_, i) => i)
  const host = logicalHostOf(process.pid)
  const free = numbers.find((n) => !kernel.groups.has(groupOf(host, n, true)))
  const gid = groupOf(host, free ?? 0, true)
  create(kernel, process, gid, user)
  return { result: gid }
}

/** Picks a random identifier unless one is wanted, then checks the local table and probes the network for it. */
function tryNumber(
  kernel: Kernel,
  process: Process,
  user: number,
  tries: number,
  wanted?: Pid,
): Outcome {
  const draw = kernel.sim.random(`group/${kernel.name}`).below(kernel.options.groupNumbers)
  const gid = wanted ?? groupOf(0, STATIC_GROUPS + draw)
  const taken = () =>
    tries < TRIES && !wanted ? tryNumber(kernel, process, user, tries + 1) : { result: NO_PROCESS }
  if (kernel.groups.has(gid)) return taken()
  probeGroup(kernel, process, gid, ({ exists }) => {
    if (!exists) {
      create(kernel, process, gid, user)
      return wake(kernel, process, gid)
    }
    const outcome = taken()
    if (outcome) wake(kernel, process, outcome.result)
  })
  return undefined
}

function create(kernel: Kernel, process: Process, gid: Pid, user: number): void {
  kernel.sim.emit(Kind.groupCreated, groupEntity(kernel, gid), process.entity, user)
  addMember(kernel, process, gid, user, 0)
}

export function joinGroup(kernel: Kernel, caller: Process, call: JoinGroupCall['args']): Outcome {
  const { gid, member } = call
  const process = member === undefined ? caller : kernel.process(member)
  if (!process) return { result: 'noSuchProcess' }
  const local = kernel.groups.get(gid)
  if (local?.members.has(process))
    return { result: refuse(kernel, process, gid, JoinRefusal.alreadyMember) }
  if (local) return { result: admit(kernel, process, gid, local.user, 0) }
  // Well-known groups are unrestricted and need no probe.
  if (gid % 0x4000 < STATIC_GROUPS && !isLocalGroup(gid))
    return { result: admit(kernel, process, gid, 0, 0) }
  if (isLocalGroup(gid)) return { result: refuse(kernel, process, gid, JoinRefusal.noSuchGroup) }
  probeGroup(kernel, caller, gid, ({ exists, user, frames }) => {
    if (process.dead) return wake(kernel, caller, 'noSuchProcess')
    // Another process of this host may have joined while the probes went unanswered.
    const owner = exists ? user : kernel.groups.get(gid)?.user
    const result =
      owner === undefined
        ? refuse(kernel, process, gid, JoinRefusal.noSuchGroup)
        : admit(kernel, process, gid, owner, frames)
    wake(kernel, caller, result)
  })
  return undefined
}

function admit(
  kernel: Kernel,
  process: Process,
  gid: Pid,
  user: number,
  frames: number,
): JoinResult {
  const { options } = kernel
  if (user !== 0 && user !== process.spec.user && options.groupUsers === 'checked')
    return refuse(kernel, process, gid, JoinRefusal.anotherUser)
  addMember(kernel, process, gid, user, frames)
  return 'joined'
}

const REFUSALS: Readonly<Record<number, JoinResult>> = {
  [JoinRefusal.anotherUser]: 'anotherUser',
  [JoinRefusal.noSuchGroup]: 'noSuchGroup',
  [JoinRefusal.alreadyMember]: 'alreadyMember',
}

function refuse(kernel: Kernel, process: Process, gid: Pid, why: number): JoinResult {
  kernel.sim.emit(Kind.joinRefused, groupEntity(kernel, gid), process.entity, why)
  return REFUSALS[why] as JoinResult
}

export function leaveGroup(
  kernel: Kernel,
  caller: Process,
  { gid, member }: LeaveGroupCall['args'],
): Outcome {
  const process = member === undefined ? caller : kernel.process(member)
  return { result: !!process && removeMember(kernel, process, gid) }
}

export function queryGroup(
  kernel: Kernel,
  process: Process,
  call: QueryGroupCall['args'],
): Outcome {
  const local = kernel.groups.get(call.gid)
  if (local) return { result: { exists: true, user: local.user, frames: 0 } }
  if (isLocalGroup(call.gid) && kernel.isLocal(call.gid))
    return { result: { exists: false, user: 0, frames: 0 } }
  probeGroup(kernel, process, call.gid, (known) => wake(kernel, process, known))
  return undefined
}

// Group queries -----------------------------------------------------------------------------------
function probeGroup(
  kernel: Kernel,
  process: Process,
  gid: Pid,
  onGroupAnswer: OnGroupAnswer,
): void {
  process.queries++
  process.onGroupAnswer = onGroupAnswer
  sendKernelRequest(kernel, process, {
    kind: 'group',
    call: 'QueryGroup',
    name: 'query',
    number: process.queries,
    to: gid,
    about: () => groupEntity(kernel, gid),
    giveUp: () => finish(kernel, process, false, 0),
  })
}

/** A kernel with members answers for the group; the others stay silent. */
export function onGroupQuery(kernel: Kernel, packet: Packet, frame: Frame): void {
  const group = kernel.groups.get(packet.to)
  if (!group) return ignore(kernel, frame, IgnoreReason.noMember)
  transmit(kernel, {
    type: 'GROUP_HERE',
    sequence: packet.sequence,
    from: packet.to,
    to: packet.from,
    argument: group.user,
    boundTo: packet.boot,
    message: null,
    exchange: packet.exchange,
    address: frame.from,
  })
}

export function onGroupHere(kernel: Kernel, packet: Packet, frame: Frame): void {
  const process = kernel.process(packet.to)
  const awaiting = process?.awaiting
  if (!process || awaiting?.kind !== 'group' || awaiting.sequence !== packet.sequence)
    return ignore(kernel, frame, IgnoreReason.nobodyWaits)
  finish(kernel, process, true, packet.argument)
}

function finish(kernel: Kernel, process: Process, exists: boolean, user: number): void {
  const { awaiting, onGroupAnswer } = process
  if (!awaiting || !onGroupAnswer) return
  process.onGroupAnswer = null
  closeKernelRequest(kernel, process, awaiting, exists ? 'replied' : 'noAnswer')
  onGroupAnswer({ exists, user, frames: awaiting.retries + 1 + (exists ? 1 : 0) })
}
