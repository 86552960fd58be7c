/** Runs each process's program up to its next system call, and dispatches the call to its handler. */
import { advance, type Outcome, type Runner } from '../../engine/program.ts'
import { DestroyReason, Kind } from '../../trace/kinds.ts'
import type { Kernel } from '../kernel.ts'
import type { Process } from './process.ts'

/** Makes a process ready. After the context switch it continues with `result`. */
export function wake(kernel: Kernel, process: Process, result: unknown): void {
  if (process.dead) return
  process.become('ready')
  switchTo(kernel, process, () => {
    process.become('running')
    resume(kernel, process, result)
  })
}

/** Charges a context switch to a ready process, then calls `onward`. Both wait while the process is suspended. */
export function switchTo(kernel: Kernel, process: Process, onward: () => void): void {
  if (process.suspended) process.held = onward
  else if (process.isInKernel) kernel.cpu.kernel(0, 'call', switched, { kernel, process, onward })
  else {
    const nanos = kernel.switchNs(kernel.lastScheduled, process)
    kernel.lastScheduled = process
    kernel.cpu.kernel(nanos, kernel.costs.switch.name, switched, { kernel, process, onward })
  }
}

interface Switching {
  readonly kernel: Kernel
  readonly process: Process
  readonly onward: () => void
}

function switched({ kernel, process, onward }: Switching): void {
  if (process.dead) return
  if (process.suspended) process.held = onward
  // Migration cannot capture a guest that is waiting for its turn.
  else if (kernel.cpu.enforcesTurns && !process.environment)
    kernel.cpu.user(process.entity, 0, 'compute', onward, undefined)
  else onward()
}

/** Enters a new process in the tables and schedules it. */
export function launch(kernel: Kernel, process: Process): void {
  const { spec, entity } = process
  kernel.processes.set(spec.local, process)
  kernel.observer.set(process.pid, entity)
  kernel.sim.emit(Kind.processCreated, entity, spec.user, kernel.sim.string(spec.program))
  wake(kernel, process, undefined)
}

/** Blocks a running process until `wake`. `what` completes "waits for …". */
export function blockOn(kernel: Kernel, process: Process, what: string): undefined {
  kernel.sim.emit(Kind.blockedOn, process.entity, 0, kernel.sim.string(what))
  process.become('blocked')
}

/** Ends a process with an error message. */
export function fail(kernel: Kernel, process: Process, message: string): undefined {
  note(kernel, process, message)
  kernel.entries.ended(kernel, process, DestroyReason.failure)
}

/** Continues a running process with the result of its system call. */
export function resume(kernel: Kernel, process: Process, result: unknown): void {
  if (process.suspended) {
    // It was suspended during the call, so it continues after Resume.
    process.held = () => {
      process.become('running')
      resume(kernel, process, result)
    }
  } else advance(RUNNER, kernel, process, result)
}

/** Called when a Compute ends. */
export function finishCompute({ kernel, process }: { kernel: Kernel; process: Process }): void {
  process.computing = false
  resume(kernel, process, true)
}

/** Schedules the end of a Delay. */
export function sleep(kernel: Kernel, process: Process, nanos: number): void {
  process.wakesAt = kernel.sim.now + nanos
  process.wakeUp = kernel.sim.after(nanos, delayed, { kernel, process })
}

/** The state change becomes the cause of what follows, so the timeout needs no record of its own. */
function delayed({ kernel, process }: { kernel: Kernel; process: Process }): void {
  if (process.dead) return
  kernel.sim.follow(process.become('ready'))
  wake(kernel, process, undefined)
}

const RUNNER: Runner<Kernel, Process> = {
  carryOut: (kernel, process, call) => {
    const handler = kernel.config.systemCalls.get(call.constructor)
    if (handler) return handler(kernel, process, call.args)
    return fail(kernel, process, `The kernel of ${kernel.name} does not support this system call.`)
  },
  ended: (kernel, process) => kernel.entries.ended(kernel, process, DestroyReason.exit),
  failed: (kernel, process, error) =>
    fail(kernel, process, error instanceof Error ? error.message : 'The program failed.'),
}

/** Writes a program's note or failure message to the trace. */
export function note(kernel: Kernel, process: Process, text: string): Outcome {
  kernel.sim.emit(Kind.note, process.entity, 0, kernel.sim.string(text))
  return { result: undefined }
}
