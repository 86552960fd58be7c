import { SystemCall } from '../../../engine/program.ts'
import { handle, type KernelExtension } from '../../../kernel/extension.ts'

class LinkIntoKernelCall extends SystemCall<void> {}

/** Puts the caller in the kernel's protection domain: it runs without a context switch, and if it dies, the machine halts. */
export const LinkIntoKernel = (): LinkIntoKernelCall => new LinkIntoKernelCall()

export const extension: KernelExtension = {
  systemCalls: [
    handle(LinkIntoKernelCall, (kernel, process) => {
      process.isInKernel = true
      process.onExit.push(() => {
        if (!kernel.on) return
        kernel.sim.record('kernelPanic', kernel.host, {})
        kernel.after(0, () => kernel.machine.halt())
      })
      return { result: undefined }
    }),
  ],
}
