/**
 * Carries out the operations that a user asks a program for. They run in turn in a process of their own, which starts at
 * the first call. A run without calls is therefore unchanged, and calls also work beside the lesson's workload.
 */
import { type Outcome, type Program, type Step, SystemCall } from '../../engine/program.ts'
import type { Call, Offer } from '../../trace/calls.ts'
import { NONE } from '../../trace/record.ts'
import { type Fate, type Operation, QUEUED, type Wait } from '../../trace/work.ts'
import type { Kernel } from '../kernel.ts'
import type { Pid } from './pid.ts'
import { Process, type ProcessSpec } from './process.ts'
import { Because, BecauseCall, type Words } from './reason-calls.ts'
import { blockOn, launch, wake } from './run-process.ts'
import { nextLocal } from './threads.ts'

export interface Operations {
  readonly offers: readonly Offer[]
  /** Calls with different names here run side by side, as those of two transactions do. */
  readonly processOf?: (call: Call) => string
  /** The lesson's description finds these operations in their records, so a call is listed only while it is queued. */
  readonly isDescribed?: boolean
  /** Called once for each process, whose state it can hold. */
  readonly start: (self: Pid) => (call: Call, turn: Turn) => Step<Fate | undefined>
}

export interface Turn {
  /** Replaces its entry among the run's operations; null removes it. */
  readonly report: (fate: Fate | null) => void
  /** Lets the later calls go ahead in a new process, while this one waits. They share only `SharedMemory`. */
  readonly stepAside: () => void
  /** Before a wait that may never end: steps aside if the user then asks for a call that could end it. */
  readonly stepAsideFor: (isRemedy: (call: Call) => boolean) => void
}

interface Request extends Pick<Turn, 'report'> {
  readonly call: Call
  /** Its turn has come. */
  readonly begin: () => void
}

/** States the decision that settles a call's fate. */
export function* Settle(fate: Fate, ...words: Words): Step<Fate> {
  return { ...fate, restsOn: [...(fate.restsOn ?? []), yield* Because(...words)] }
}

/** For a call that is impossible in the present state. */
export function* Refuse({ text }: Call, cause: string, rule: string = cause): Step<Fate> {
  const words: Words = [`refuses “${text}”`, rule]
  const ground = yield* new BecauseCall({ words, grounds: [], isRefusal: true })
  return { state: 'failed', result: cause, isRefused: true, restsOn: [ground] }
}

interface Queue {
  readonly requests: Request[]
  process?: Process | undefined
  /** The calls that have stepped aside. */
  asides: number
  isIdle?: boolean
  /** Tells the call in progress of a new one. */
  onAsked?: ((call: Call) => void) | undefined
  /** The latest call for which another has stepped aside. Those queued before it do so too. */
  remedy?: Call
}

export class NextRequestCall extends SystemCall<Request, { queue: Queue }> {}

export function nextRequest(
  kernel: Kernel,
  process: Process,
  { queue }: NextRequestCall['args'],
): Outcome {
  const request = queue.requests.shift()
  queue.isIdle = !request
  return request ? { result: request } : blockOn(kernel, process, 'the user')
}

export class SharedMemoryCall<State = unknown> extends SystemCall<State, { create: () => State }> {}

/** State that a machine's workload shares with its user's calls, until a crash. `create` also identifies it. */
export const SharedMemory = <State>(create: () => State): SharedMemoryCall<State> =>
  new SharedMemoryCall({ create })

export class StableMemoryCall<State = unknown> extends SystemCall<State, { create: () => State }> {}

/** State that survives a crash, for a lesson in which the time and the failures of a disk play no part. */
export const StableMemory = <State>(create: () => State): StableMemoryCall<State> =>
  new StableMemoryCall({ create })

export class IsSuspendedCall extends SystemCall<boolean, { pid: Pid }> {}

/** Whether a process of the caller's own machine is suspended. */
export const IsSuspended = (pid: Pid): IsSuspendedCall => new IsSuspendedCall({ pid })

function* serve(operations: Operations, queue: Queue, self: Pid, replace: () => void): Program {
  const perform = operations.start(self)
  const stepAside = (): void => {
    if (queue.process?.pid !== self) return
    queue.asides++
    replace()
  }
  const stepAsideFor: Turn['stepAsideFor'] = (isRemedy) => {
    queue.onAsked = (call) => {
      if (!isRemedy(call)) return
      queue.remedy = call
      stepAside()
    }
    if (queue.requests.some(({ call }) => call === queue.remedy)) stepAside()
  }
  while (queue.process?.pid === self) {
    queue.onAsked = undefined
    const { call, begin, report } = yield* new NextRequestCall({ queue })
    begin()
    report(operations.isDescribed ? null : { state: 'waiting', result: '' })
    report((yield* perform(call, { report, stepAside, stepAsideFor })) ?? null)
  }
}

function requestOf({ sim, host }: Kernel, call: Call, isQueued: boolean): Request {
  const start = sim.cause
  const turn: Wait[] = isQueued ? [{ at: start, words: QUEUED }] : []
  const begin = (): void => {
    if (isQueued) turn.push({ at: sim.cause, words: 'in progress' })
  }
  let entry: Operation | null = null
  const report = (fate: Fate | null): void => {
    const operations = sim.work?.operations
    if (!operations) return
    if (entry) operations.splice(operations.indexOf(entry), 1)
    const end = fate?.state === 'waiting' ? NONE : sim.cause
    entry = fate && { host, label: call.text, plural: 'operations', start, end, ...fate }
    if (entry && isQueued) entry = { ...entry, waits: [...turn, ...(entry.waits ?? [])] }
    if (entry) operations.push(entry)
  }
  report({ state: 'waiting', result: 'an earlier operation' })
  return { call, begin, report }
}

const queues = (): Map<string, Queue> => new Map()

/** `owner` is the process of the document that offers the operation. */
export function ask(kernel: Kernel, owner: ProcessSpec, operations: Operations, call: Call): void {
  const name = `${owner.name}-${operations.processOf?.(call) ?? 'user'}`
  const queue = kernel.volatile(queues).get(name) ?? { requests: [], asides: 0 }
  kernel.volatile(queues).set(name, queue)
  const isBusy = !!queue.process && !queue.process.dead && !queue.isIdle
  queue.requests.push(requestOf(kernel, call, isBusy))
  const replace = (): void => {
    queue.process = undefined
    if (queue.requests.length === 0) return
    const spec = {
      ...owner,
      name: queue.asides > 0 ? `${name}-${queue.asides + 1}` : name,
      local: nextLocal(kernel),
      create: (self: Pid): Program => serve(operations, queue, self, replace),
      restarts: false,
    }
    queue.process = new Process(
      kernel.sim,
      kernel.host,
      spec,
      kernel.pidFor(spec),
      kernel.incarnation,
    )
    launch(kernel, queue.process)
  }
  if (!queue.process || queue.process.dead) replace()
  else if (queue.isIdle) wake(kernel, queue.process, queue.requests.shift())
  else queue.onAsked?.(call)
  queue.isIdle = false
}
