/**
 * Guest environments (Theimer, Lantz and Cheriton 1985). A remotely executed program gets its own logical host, so that
 * its process identifiers do not depend on the machine, and one address space for all its processes.
 */
import type { Outcome } from '../../engine/program.ts'
import { DestroyReason, Kind } from '../../trace/kinds.ts'
import type { EntityId } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'
import { destroyProcess } from '../process/destroy.ts'
import { Memory } from '../process/memory.ts'
import { logicalHostOf, NO_PROCESS, type Pid, pidOf } from '../process/pid.ts'
import { Process } from '../process/process.ts'
import { blockOn, wake } from '../process/run-process.ts'
import type { Packet } from '../v/packets.ts'
import { askForEmigrants, firstGuestOf, GUESTS_EACH, manyHaveLeft } from './emigrants.ts'
import type {
  ClearEnvironmentCall,
  GuestProcess,
  MakeEnvironmentCall,
} from './environment-calls.ts'

export interface Environment {
  readonly logicalHost: number
  readonly memory: Memory
  /** The processes that are still alive. */
  readonly processes: Set<Process>
  /** It has migrated here from another host, and has yet to resume. */
  moved: boolean
  /** This copy is frozen, and a packet has shown that the new copy is running on another host. */
  elsewhere: boolean
  /** How often it has been frozen, on any host. */
  freezes: number
  /** The station that it has migrated from. */
  readonly cameFrom?: number
  /** When its state was last taken for a migration, and when it last resumed here, ns. */
  takenNs?: number
  resumedNs?: number
  /** Local moves and group requests that are deferred while it is frozen. */
  readonly deferred: (() => void)[]
}

/** The first process represents the environment in the trace. */
export function firstOf({ processes }: Environment): EntityId {
  const [first] = processes
  return first ? first.entity : -1
}

/**
 * A packet from a logical host that is frozen here shows that it has resumed elsewhere. One from its former host may
 * merely be late, so there only its announcement counts.
 */
export function noteResumedElsewhere(
  { environments }: Kernel,
  packet: Packet,
  station: number,
): void {
  const environment = environments.get(logicalHostOf(packet.from))
  if (!environment || (environment.cameFrom === station && packet.type !== 'HERE')) return
  const [first] = environment.processes
  if (first?.frozen) environment.elsewhere = true
}

function freeLogicalHost(kernel: Kernel): number | null {
  const { environments, emigrants } = kernel
  for (let tries = 0; tries < GUESTS_EACH; tries++) {
    const number = firstGuestOf(kernel) + (kernel.environmentsMade++ % GUESTS_EACH)
    if (!environments.has(number) && !emigrants.has(number)) return number
  }
  return null
}

export function makeEnvironment(
  kernel: Kernel,
  maker: Process,
  { processes }: MakeEnvironmentCall['args'],
): Outcome {
  const result = start(kernel, maker, processes)
  if (result === NO_PROCESS && kernel.emigrants.size > 0) {
    askForEmigrants(kernel, maker, () => {
      if (!maker.dead) wake(kernel, maker, start(kernel, maker, processes))
    })
    return blockOn(kernel, maker, 'a free logical host')
  }
  if (manyHaveLeft(kernel)) askForEmigrants(kernel, maker)
  return { result }
}

/** Returns the first process, or NO_PROCESS if no logical host is free. */
function start(kernel: Kernel, maker: Process, processes: readonly GuestProcess[]): Pid {
  const logicalHost = freeLogicalHost(kernel)
  if (logicalHost === null) return NO_PROCESS
  const environment = {
    logicalHost,
    memory: new Memory(),
    processes: new Set<Process>(),
    moved: false,
    freezes: 0,
    elsewhere: false,
    deferred: [],
  }
  kernel.environments.set(logicalHost, environment)
  const first = pidOf(logicalHost, 1)
  const { sim } = kernel
  const { cause } = sim
  processes.forEach((wanted, i) => {
    sim.cause = cause
    const made = guest(kernel, environment, wanted, pidOf(logicalHost, i + 1), first)
    if (i === 0) sim.emit(Kind.environmentMade, made.entity, maker.entity, logicalHost)
    wake(kernel, made, undefined)
  })
  sim.cause = cause
  return first
}

/** Creates a guest process without starting it. */
function guest(
  kernel: Kernel,
  environment: Environment,
  { name, program, user, create }: GuestProcess,
  pid: Pid,
  first: Pid,
): Process {
  const spec = {
    name,
    local: pid,
    program,
    user,
    startNs: 0,
    restarts: false,
    create: () => create(pid, first),
  }
  const made = place(kernel, environment, spec, pid)
  // Servers may still remember the previous owner of this identifier, and would discard lower numbers as duplicates.
  return Object.assign(made, kernel.formerCounts.get(pid))
}

/** Enters a guest process in this kernel's tables. A repeated name gets a suffix such as `#2`, as after a reboot. */
export function place(
  kernel: Kernel,
  environment: Environment,
  spec: Process['spec'],
  pid: Pid,
): Process {
  const { sim, host, observer } = kernel
  const incarnation = (kernel.guestNames.get(spec.name) ?? 0) + 1
  kernel.guestNames.set(spec.name, incarnation)
  const made = new Process(sim, host, spec, pid, incarnation, environment)
  kernel.processes.set(pid, made)
  environment.processes.add(made)
  if (kernel.options.guests === 'behind') kernel.cpu.priorities.set(made.entity, -1)
  observer.set(pid, made.entity)
  sim.emit(Kind.processCreated, made.entity, spec.user, sim.string(spec.program))
  return made
}

export function clearEnvironment(
  kernel: Kernel,
  process: Process,
  { of }: ClearEnvironmentCall['args'],
): Outcome {
  const logicalHost = logicalHostOf(of)
  const environment = kernel.environments.get(logicalHost)
  if (!environment) return { result: 0 }
  const { sim } = kernel
  const { cause } = sim
  const left = [...environment.processes]
  for (const each of left) {
    sim.cause = cause
    destroyProcess(kernel, each, DestroyReason.destroyed)
  }
  sim.cause = cause
  kernel.environments.delete(logicalHost)
  retryDeferred(kernel, environment)
  sim.emit(Kind.environmentCleared, process.entity, logicalHost, left.length)
  return { result: left.length }
}

/** Retries the deferred operations. Each runs locally, goes to the new host or is deferred again. */
export function retryDeferred({ sim }: Kernel, { deferred }: Environment): void {
  const { cause } = sim
  for (const retry of deferred.splice(0)) {
    sim.cause = cause
    retry()
  }
  sim.cause = cause
}

/** Environments are lost in a crash. */
export function forgetEnvironments(kernel: Kernel): void {
  kernel.environments.clear()
}
