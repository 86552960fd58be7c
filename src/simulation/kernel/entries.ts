/** How the kernel reacts to boots, crashes and interrupts. */
import { DestroyReason } from '../trace/kinds.ts'
import type { Entries, Kernel } from './kernel.ts'
import { forgetEnvironments } from './migration/environments.ts'
import { frameArrived } from './network/demultiplex.ts'
import { destroyProcess } from './process/destroy.ts'
import { Process } from './process/process.ts'
import { launch } from './process/run-process.ts'
import { forgetObjects } from './process/traced-objects.ts'
import { loopedBack } from './v/on-packet.ts'
import { V_TRANSPORT } from './v/transport.ts'

export const ENTRIES: Entries = {
  frameArrived,
  loopedBack,
  ended: destroyProcess,
  booted,
  processorsStopped,
  memoryLost,
}

function booted(kernel: Kernel): void {
  const { sim, incarnation, config } = kernel
  const { cause } = sim
  for (const transport of new Set([V_TRANSPORT, config.transport]))
    kernel.endpoints.set(transport.dialect, transport.start(kernel, config.transportOptions))
  for (const spec of kernel.bootProcesses) {
    sim.cause = cause
    if (incarnation > 1 && !spec.restarts) continue
    const start = (): void =>
      launch(kernel, new Process(sim, kernel.host, spec, kernel.pidFor(spec), incarnation))
    if (spec.startNs > sim.now) kernel.after(spec.startNs - sim.now, start)
    else start()
  }
}

function processorsStopped(kernel: Kernel): void {
  const { cause } = kernel.sim
  for (const process of [...kernel.processes.values()]) {
    kernel.sim.cause = cause
    destroyProcess(kernel, process, DestroyReason.crash)
  }
}

function memoryLost(kernel: Kernel): void {
  forgetObjects(kernel)
  kernel.groups.clear()
  kernel.names.clear()
  forgetEnvironments(kernel)
  kernel.reassemblies.clear()
  kernel.addresses.clear()
  kernel.bindings.clear()
  kernel.incarnations.clear()
  kernel.extensionState.clear()
  kernel.aliens.crash()
}
