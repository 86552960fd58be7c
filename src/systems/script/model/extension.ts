/** A Receive with a timeout, which V does not have. */
import { SystemCall } from '../../../simulation/engine/program.ts'
import type { Received, Step } from '../../../simulation/kernel/api.ts'
import { handle, type KernelExtension } from '../../../simulation/kernel/extension.ts'
import type { Kernel } from '../../../simulation/kernel/kernel.ts'
import type { Process } from '../../../simulation/kernel/process/process.ts'
import { wake } from '../../../simulation/kernel/process/run-process.ts'
import { receive } from '../../../simulation/kernel/v/receive.ts'

const RECHECK_NS = 1_000_000

class TimedReceiveCall extends SystemCall<Received | null, { timeoutNs: number }> {}
class StopTimerCall extends SystemCall<void> {}

/** Null if no request arrives in time. */
export function* ReceiveWithin(timeoutNs: number): Step<Received | null> {
  const received = yield* new TimedReceiveCall({ timeoutNs })
  yield* new StopTimerCall()
  return received
}

function startTimer(kernel: Kernel, process: Process, nanos: number): void {
  process.wakeUp = kernel.after(nanos, () => {
    if (process.dead) return
    // A request that is being copied in may still be abandoned by its sender.
    if (process.state !== 'receiving') return startTimer(kernel, process, RECHECK_NS)
    kernel.sim.follow(process.become('ready'))
    wake(kernel, process, null)
  })
}

export const extension: KernelExtension = {
  systemCalls: [
    handle(TimedReceiveCall, (kernel, process, { timeoutNs }) => {
      startTimer(kernel, process, timeoutNs)
      return receive(kernel, process)
    }),
    handle(StopTimerCall, (kernel, process) => ({ result: kernel.sim.cancel(process.wakeUp) })),
  ],
}
