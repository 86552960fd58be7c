/** A thread is a process with its own identifier that shares its leader's memory and request queue. */
import type { Outcome } from '../../engine/program.ts'
import { handle, type SystemCallEntry } from '../extension.ts'
import type { Kernel } from '../kernel.ts'
import { Process, type ProcessSpec } from './process.ts'
import { blockOn, fail, launch, wake } from './run-process.ts'
import {
  ForkCall,
  JoinCall,
  ReplaceProcessCall,
  SetAffinityCall,
  SetPriorityCall,
  StartProcessCall,
  TimesStartedCall,
} from './thread-calls.ts'

/** Local identifiers from here up denote groups. */
const LOCAL_END = 0x8000

export const THREAD_CALLS: readonly SystemCallEntry[] = [
  handle(ForkCall, fork),
  handle(StartProcessCall, startProcess),
  handle(TimesStartedCall, ({ guestNames }, _, { name }) => ({
    result: guestNames.get(name) ?? 0,
  })),
  handle(ReplaceProcessCall, replaceProcess),
  handle(JoinCall, join),
  handle(SetPriorityCall, setPriority),
  handle(SetAffinityCall, setAffinity),
]

const threadCounts = () => ({ total: 0, byName: new Map<string, number>() })

/** Identifiers are not reused, so a stale one never denotes another thread. */
export const nextLocal = (kernel: Kernel): number =>
  kernel.bootProcesses.length + ++kernel.volatile(threadCounts).total

function fork(kernel: Kernel, parent: Process, { name, body }: ForkCall['args']): Outcome {
  if (parent.environment)
    return fail(kernel, parent, 'A guest cannot start threads, because they cannot migrate.')
  const counts = kernel.volatile(threadCounts)
  const local = nextLocal(kernel)
  if (local >= LOCAL_END)
    return fail(kernel, parent, `${kernel.name} has run out of process identifiers.`)
  const leader = parent.leader ?? parent
  const base = `${leader.spec.name}-${name}`
  const number = (counts.byName.get(base) ?? 0) + 1
  counts.byName.set(base, number)
  const spec = { ...leader.spec, name: `${base}${number}`, local, create: body, restarts: false }
  const thread = new Process(
    kernel.sim,
    kernel.host,
    spec,
    kernel.pidFor(spec),
    kernel.incarnation,
    null,
    leader,
  )
  leader.threads.add(thread)
  const priority = kernel.cpu.priorities.get(parent.entity)
  if (priority !== undefined) kernel.cpu.priorities.set(thread.entity, priority)
  launch(kernel, thread)
  return { result: thread.pid }
}

function startProcess(kernel: Kernel, parent: Process, call: StartProcessCall['args']): Outcome {
  const { name, body } = call
  const local = nextLocal(kernel)
  if (local >= LOCAL_END)
    return fail(kernel, parent, `${kernel.name} has run out of process identifiers.`)
  const { program, user, startNs } = parent.spec
  const spec = { name, local, program, user, startNs, create: body, restarts: false }
  return { result: launchNamed(kernel, spec).pid }
}

/** A repeated name gets a suffix such as `#2`. */
function launchNamed(kernel: Kernel, spec: ProcessSpec): Process {
  const incarnation = (kernel.guestNames.get(spec.name) ?? 0) + 1
  kernel.guestNames.set(spec.name, incarnation)
  const process = new Process(kernel.sim, kernel.host, spec, kernel.pidFor(spec), incarnation)
  launch(kernel, process)
  return process
}

function replaceProcess(
  kernel: Kernel,
  parent: Process,
  { name, pid, body }: ReplaceProcessCall['args'],
): Outcome {
  const old = kernel.bootProcesses.find((each) => kernel.pidFor(each) === pid)
  if (!old) return fail(kernel, parent, `${kernel.name} has started no such process.`)
  if (kernel.process(pid)) return { result: false }
  const successor = launchNamed(kernel, { ...old, name, create: body })
  // Servers may still remember the old process's requests, and would take the same numbers for duplicates.
  Object.assign(successor, kernel.formerCounts.get(pid))
  return { result: true }
}

function join(kernel: Kernel, process: Process, call: JoinCall['args']): Outcome {
  const thread = kernel.process(call.thread)
  if (!thread) return { result: undefined }
  if (thread === process) return fail(kernel, process, 'A thread cannot join itself.')
  thread.onExit.push(() => {
    if (kernel.on) wake(kernel, process, undefined)
  })
  return blockOn(kernel, process, `thread ${thread.spec.name}`)
}

function setPriority(
  { cpu }: Kernel,
  process: Process,
  { priority }: SetPriorityCall['args'],
): Outcome {
  cpu.priorities.set(process.entity, priority)
  cpu.enforcesTurns = true
  return { result: undefined }
}

function setAffinity(kernel: Kernel, process: Process, call: SetAffinityCall['args']): Outcome {
  const processor = kernel.cpu.processors[call.processor - 1]
  if (!processor) return fail(kernel, process, `${kernel.name} has no processor ${call.processor}.`)
  kernel.cpu.affinities.set(process.entity, processor)
  return { result: undefined }
}
