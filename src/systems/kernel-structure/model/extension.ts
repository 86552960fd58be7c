import { SystemCall } from '../../../simulation/engine/program.ts'
import { handle, type KernelExtension } from '../../../simulation/kernel/extension.ts'
import type { Kernel } from '../../../simulation/kernel/kernel.ts'

class LinkIntoKernelCall extends SystemCall<void> {}

/** Puts the caller in the kernel's protection domain, where it runs without a context switch. */
export const LinkIntoKernel = (): LinkIntoKernelCall => new LinkIntoKernelCall()

/** Halts the machine, because a part of its kernel has died. */
export function panic(kernel: Kernel): void {
  if (!kernel.on) return
  kernel.sim.record('kernelPanic', kernel.host, {})
  kernel.after(0, () => kernel.machine.halt())
}

export const extension: KernelExtension = {
  systemCalls: [
    handle(LinkIntoKernelCall, (_kernel, process) => {
      process.isInKernel = true
      return { result: undefined }
    }),
  ],
}
