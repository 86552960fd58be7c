/**
 * The caller's side of process control. Local processes are handled at once, and one packet reaches the other kernels.
 * The first reply completes the call (V's behaviour, as recalled).
 */
import { NO_EVENT } from '../../engine/simulation.ts'
import { DestroyReason, Kind, ControlOp as Op } from '../../trace/kinds.ts'
import type { EntityId } from '../../trace/record.ts'
import { costOf } from '../costs/costs.ts'
import { groupReply } from '../groups/group-reply.ts'
import { deferUntilResumed, type GroupDelivery } from '../groups/group-send.ts'
import { closeTransaction } from '../groups/group-transaction.ts'
import { frozenMembers, groupEntity, membersOf } from '../groups/groups.ts'
import type { Kernel } from '../kernel.ts'
import { type Message, message, Result } from '../message.ts'
import { ownAlien } from '../v/aliens.ts'
import { block, finishSend, newAwaiting, type Trapped } from '../v/awaiting.ts'
import { Exchange } from '../v/exchange.ts'
import { isReceiving, receive } from '../v/receive.ts'
import { transmitRequest } from '../v/retransmit.ts'
import type { ControlCall, ControlOp } from './control-calls.ts'
import { destroyProcess } from './destroy.ts'
import { isGroup, isLocalGroup, type Pid } from './pid.ts'
import type { Process } from './process.ts'
import { switchTo } from './run-process.ts'

/** As a DESTROY's argument, asks for a cached REPLY instead of a DESTROYED packet. */
export const ANSWERED_BY_REPLY = 1

/** Exchange names in the trace, as in `A.shell/suspend2`. */
const NAMES = {
  suspend: 'suspend',
  resume: 'resume',
  destroy: 'end',
  query: 'query-process',
} as const

export function control(
  kernel: Kernel,
  process: Process,
  { op, to }: ControlCall['args'],
): undefined {
  sendControl(kernel, process, to, { op, returns: 'answer' })
}

/** Destroys a group's members. The caller learns only whether any kernel had one. */
export function destroyGroup(kernel: Kernel, process: Process, gid: Pid): undefined {
  sendControl(kernel, process, gid, { op: 'destroy', returns: 'boolean' })
}

function sendControl(
  kernel: Kernel,
  process: Process,
  to: Pid,
  request: { readonly op: ControlOp; readonly returns: 'answer' | 'boolean' },
): void {
  const { sim } = kernel
  closeTransaction(kernel, process)
  const number = ++process.sequence
  const exchange = new Exchange(sim, process.entity, NAMES[request.op], number)
  const target = isGroup(to) ? groupEntity(kernel, to) : (kernel.observer.get(to) ?? -1)
  exchange.openRecord = sim.emit(Kind.sendOpen, exchange.entity, target)
  sim.emit(Kind.controlAsked, exchange.entity, target, Op[request.op])
  process.exchange = exchange
  const giveUp = () => finishSend(kernel, process, 'noAnswer', null)
  const made = newAwaiting(kernel, process, 'send', exchange, to, null, ANSWERED_BY_REPLY, giveUp)
  const awaiting = { ...made, control: request }
  const stage = kernel.costs.send
  kernel.cpu.kernel(costOf(stage), NAMES[request.op], isGroup(to) ? toGroup : toProcess, {
    kernel,
    process,
    awaiting,
  })
}

/** As in a group Send, local members are handled directly and one multicast reaches the rest. */
function toGroup({ kernel, process, awaiting }: Trapped): void {
  if (process.dead || !awaiting.control) return
  block(kernel, process, awaiting)
  const { to: gid, sequence, exchange, control: request } = awaiting
  process.transaction = {
    sequence,
    gid,
    exchange,
    repliers: new Set(),
    replies: [],
    timer: NO_EVENT,
  }
  const { cause } = kernel.sim
  if (!isLocalGroup(gid) || !kernel.isLocal(gid)) transmitRequest(kernel, process, awaiting)
  kernel.sim.cause = cause
  const delivery = { kernel, process, awaiting, delivered: new Set<Process>() }
  awaiting.deliverToMembers = () => deliverToLocalMembers(delivery, request.op)
  deliverToLocalMembers(delivery, request.op)
}

/** Frozen members are handled when they resume, unless another reply has completed the call by then. */
function deliverToLocalMembers(delivery: GroupDelivery, op: ControlOp): void {
  const { kernel, process, awaiting } = delivery
  const { to: gid, sequence, exchange } = awaiting
  if (ownAlien(kernel, process, awaiting)) return
  const frozen = frozenMembers(kernel, gid)
  const here = membersOf(kernel, gid).filter((member) => member !== process && !member.frozen)
  deferUntilResumed(delivery, frozen, () => deliverToLocalMembers(delivery, op))
  if (here.length > 0) {
    carryOut(kernel, op, here, exchange.entity)
    const answer = { from: kernel.server, message: doneReply(here.length) }
    groupReply(kernel, process, answer, sequence, exchange.entity)
  } else if (frozen.length === 0 && isLocalGroup(gid) && kernel.isLocal(gid))
    finishSend(kernel, process, 'noSuchProcess', null)
}

function toProcess({ kernel, process, awaiting }: Trapped): void {
  if (process.dead || !awaiting.control) return
  block(kernel, process, awaiting)
  if (!kernel.isLocal(awaiting.to)) return transmitRequest(kernel, process, awaiting)
  const victim = kernel.process(awaiting.to)
  // A frozen target is treated as remote, because it may migrate first.
  if (victim?.frozen) return transmitRequest(kernel, process, awaiting)
  if (!victim || victim.dead) return finishSend(kernel, process, 'noSuchProcess', null)
  carryOut(kernel, awaiting.control.op, [victim], awaiting.exchange.entity)
  finishSend(kernel, process, 'replied', doneReply(1), kernel.server)
}

export function doneReply(processes: number): Message {
  return message(Result.ok, processes)
}

// Operations on local processes -------------------------------------------------------------------
export function carryOut(
  kernel: Kernel,
  op: ControlOp,
  victims: readonly Process[],
  exchange: EntityId,
): void {
  const { sim } = kernel
  const { cause } = sim
  for (const victim of victims) {
    sim.cause = cause
    sim.emit(Kind.controlled, exchange, victim.entity, Op[op])
    if (op === 'suspend') suspend(kernel, victim)
    else if (op === 'resume') resume(kernel, victim)
    else if (op === 'destroy') destroyProcess(kernel, victim, DestroyReason.destroyed)
  }
  sim.cause = cause
}

function suspend(kernel: Kernel, process: Process): void {
  if (process.dead || process.suspended) return
  kernel.cpu.hold(process.entity)
  process.suspend()
}

/** If the awaited event occurred during the suspension, the process becomes ready and is scheduled. */
function resume(kernel: Kernel, process: Process): void {
  if (process.dead || !process.suspended) return
  const { held } = process
  process.held = null
  if (held) process.state = 'ready'
  process.resume()
  kernel.cpu.release(process.entity)
  if (held) return switchTo(kernel, process, held)
  // Requests pass a suspended thread by, and wait in its leader's queue.
  if (isReceiving(process) && process.leader?.queue.length) receive(kernel, process, process.inbox)
}
