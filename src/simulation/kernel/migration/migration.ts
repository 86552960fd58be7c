/**
 * The steps of migrating an environment (Theimer, Lantz and Cheriton 1985). Each runs in the calling program manager's
 * kernel.
 */

import { contentHash } from '../../engine/content-hash.ts'
import type { Outcome } from '../../engine/program.ts'
import { NO_EVENT } from '../../engine/simulation.ts'
import { Field } from '../../trace/fields.ts'
import { DestroyReason, Kind, LeaveReason } from '../../trace/kinds.ts'
import { sendToGroup } from '../groups/group-send.ts'
import { leaveAll } from '../groups/groups.ts'
import type { Kernel } from '../kernel.ts'
import { isGroup, logicalHostOf } from '../process/pid.ts'
import type { Pending, Process } from '../process/process.ts'
import { finishCompute, sleep } from '../process/run-process.ts'
import { alienOf, localSender } from '../v/aliens.ts'
import { finishSend } from '../v/awaiting.ts'
import { sendForward } from '../v/forward.ts'
import { placeSegment } from '../v/grants.ts'
import { receive } from '../v/receive.ts'
import { transmitRequest } from '../v/retransmit.ts'
import { adopt } from './adoption.ts'
import { noteEmigrant } from './emigrants.ts'
import { type Environment, firstOf, retryDeferred } from './environments.ts'
import { attachAliens, captureState, forgetAnswers } from './guest-state.ts'
import type { GuestCall, GuestOp } from './migration-calls.ts'
import { announce } from './rebinding.ts'

interface Step {
  readonly kernel: Kernel
  readonly process: Process
  readonly environment: Environment
  readonly call: GuestCall['args']
}

/** Every step except `adopt` needs the environment to be on this host. */
export function guestCall(kernel: Kernel, process: Process, call: GuestCall['args']): Outcome {
  const { op, guest } = call
  if (op === 'adopt') return { result: adopt(kernel, call) }
  const environment = kernel.environments.get(logicalHostOf(guest))
  if (!environment) return { result: op === 'takeDirty' ? [] : false }
  return { result: STEPS[op]({ kernel, process, environment, call }) }
}

const STEPS: Readonly<Record<Exclude<GuestOp, 'adopt'>, (step: Step) => unknown>> = {
  watch,
  takeDirty: ({ environment }) => environment.memory.takeDirty(),
  countDirty: ({ environment }) => environment.memory.dirtyPages(),
  freeze,
  thaw: ({ kernel, environment, call }) => thaw(kernel, environment, call.guest),
  takeState,
  remove,
  announce: ({ kernel, process, call }) => announce(kernel, process, call.guest),
}

function watch({ kernel, environment }: Step): number {
  const { memory } = environment
  const first = firstOf(environment)
  memory.onDirtyChange = (before, after) => {
    const { cause } = kernel.sim
    kernel.sim.change(first, Field.pagesWritten, before, after)
    kernel.sim.cause = cause
  }
  memory.watch()
  return memory.dirtyPages()
}

/** Whether the process can be captured. Kernel work in progress on its behalf cannot migrate. */
function isSettled({
  state,
  computing,
  inHand,
  move,
  suspended,
  awaiting,
  takesDatagram,
  receivesUntil,
}: Process) {
  if (inHand || move || suspended || takesDatagram || receivesUntil !== null) return false
  if (computing || state === 'receiving' || state === 'delaying') return true
  if (state !== 'awaiting-reply' || awaiting?.kind !== 'send') return false
  return !awaiting.control && !isGroup(awaiting.to) && !awaiting.train?.running
}

function freeze({ kernel, environment, call }: Step): boolean {
  const all = [...environment.processes]
  if (!all.every(isSettled)) return false
  environment.freezes++
  const { sim } = kernel
  const { cause } = sim
  const { memory } = environment
  sim.emit(Kind.guestFrozen, firstOf(environment), memory.dirtyPages(), contentHash(memory.all()))
  for (const each of all) {
    kernel.cpu.hold(each.entity)
    each.freeze()
    sim.cancel(each.wakeUp)
    each.wakeUp = NO_EVENT
    if (each.state === 'delaying') each.leftNs = Math.max(0, each.wakesAt - sim.now)
  }
  sim.cause = cause
  return call.guest > 0
}

function takeState({ kernel, environment, call }: Step): { number: number; bytes: number } {
  const { number, bytes, messages } = captureState(kernel, environment, call.state === 1)
  kernel.sim.emit(Kind.stateTaken, firstOf(environment), bytes, messages)
  if (!attachAliens(kernel, environment)) return { number: 0, bytes: 0 }
  environment.takenNs = kernel.sim.now
  noteEmigrant(kernel, environment.logicalHost)
  retryDeferred(kernel, environment)
  return { number, bytes }
}

/** Unfreezes the environment. Each process continues as if no time had passed. */
export function thaw(kernel: Kernel, environment: Environment, guest: number): void {
  const { sim } = kernel
  const { memory, moved } = environment
  const first = firstOf(environment)
  environment.elsewhere = false
  environment.resumedNs = sim.now
  sim.emit(Kind.guestThawed, first, moved ? 1 : 0, contentHash(memory.all()))
  const { cause } = sim
  for (const each of [...environment.processes]) {
    sim.cause = cause
    if (each.frozen) resumeProcess(kernel, each, guest)
  }
  environment.moved = false
  sim.cause = cause
  retryDeferred(kernel, environment)
}

function resumeProcess(kernel: Kernel, process: Process, guest: number): void {
  const { state, awaiting, kept } = process
  process.thaw()
  process.kept = null
  if (process.computing) {
    if (kernel.cpu.left(process.entity) > 0) return kernel.cpu.release(process.entity)
    const done = { kernel, process }
    return kernel.cpu.user(
      process.entity,
      Math.max(1, process.leftNs),
      'compute',
      finishCompute,
      done,
    )
  }
  if (state === 'delaying') return sleep(kernel, process, process.leftNs)
  if (state === 'receiving' && process.queue.length > 0)
    return void receive(kernel, process, process.inbox)
  if (!awaiting) return
  if (kept) {
    if (kept.segment && kept.message)
      placeSegment(kernel, process, awaiting.exchange.entity, kept.segment)
    return finishSend(kernel, process, kept.result, kept.message, kept.from)
  }
  // It was forwarded to a group while it was frozen, so the local members do not have the request yet.
  if (isGroup(awaiting.to)) return sendToGroup(kernel, process, awaiting)
  if (process.environment?.moved && guest > 0) transmitRequest(kernel, process, awaiting)
}

/** Deletes the old copy. Local clients retransmit to the new host at once, and remote ones after a timeout. */
function remove({ kernel, environment }: Step): void {
  const { sim } = kernel
  const { cause } = sim
  for (const each of [...environment.processes]) {
    sim.cause = cause
    removeCopy(kernel, each)
  }
  forgetAnswers(kernel, environment.logicalHost)
  kernel.environments.delete(environment.logicalHost)
  noteEmigrant(kernel, environment.logicalHost)
  kernel.addresses.delete(environment.logicalHost)
  for (const each of [...kernel.processes.values()]) {
    const { awaiting } = each
    const waits = awaiting?.kind === 'send' && !isGroup(awaiting.to)
    if (!waits || logicalHostOf(awaiting.to) !== environment.logicalHost) continue
    sim.cause = cause
    transmitRequest(kernel, each, awaiting)
  }
  sim.cause = cause
  retryDeferred(kernel, environment)
}

function removeCopy(kernel: Kernel, process: Process): void {
  const { sim } = kernel
  const { awaiting } = process
  sim.emit(Kind.processDestroyed, process.entity, DestroyReason.moved)
  process.serves(-1)
  if (awaiting) {
    awaiting.timeout?.stop()
    process.awaiting = null
    sim.change(process.entity, Field.awaits, awaiting.exchange.entity, -1)
  }
  for (const pending of [...process.queue, ...process.received.values()])
    leave(kernel, process, pending)
  process.queue.length = 0
  process.received.clear()
  leaveAll(kernel, process, LeaveReason.left)
  process.become('dead')
  kernel.cpu.drop(process.entity)
  kernel.processes.delete(process.spec.local)
  process.environment?.processes.delete(process)
  for (const [logicalId, { pid }] of kernel.names)
    if (pid === process.pid) kernel.names.delete(logicalId)
}

/**
 * Releases the alien of a request that the old copy held. If a process here forwarded the request to it, the sender
 * gets a FORWARD, because it would otherwise keep retransmitting to this host.
 */
function leave(kernel: Kernel, { pid, environment }: Process, pending: Pending): void {
  const { aliens, options } = kernel
  const { message, hops, group, taken } = pending
  // A local sender has had no timer, so it has not asked while the new copy may have replied.
  const awaiting = localSender(kernel, pending)?.awaiting
  if (awaiting && taken && environment)
    awaiting.doubt ??= { sinceNs: environment.takenNs ?? 0, freeze: environment.freezes }
  const alien = alienOf(kernel, pending)
  if (!alien) return
  if (group !== undefined) return alien.removeReceiver(options.alienRetentionNs, aliens.free)
  if (!alien.redirection) return aliens.free(alien)
  const redirection = { message, from: alien.addressee, to: pid, hops }
  alien.forwardTo(redirection, options.alienRetentionNs, aliens.free)
  sendForward(kernel, alien)
}
