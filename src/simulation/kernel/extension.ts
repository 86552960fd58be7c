/** What a system can add to the kernel; see docs/writing-a-system.md. */
import type { Outcome, SystemCall } from '../engine/program.ts'
import type { ByteFormat } from '../trace/setup.ts'
import type { ProcessorPreset } from './costs/costs.ts'
import type { Kernel } from './kernel.ts'
import type { Transport } from './network/transport.ts'
import type { Process } from './process/process.ts'

export interface KernelExtension {
  readonly systemCalls?: readonly SystemCallEntry[]
  readonly transports?: readonly Transport[]
  readonly processors?: readonly ProcessorPreset[]
  /** Packet layouts for the inspector. */
  readonly formats?: readonly ByteFormat[]
}

export type SystemCallHandler<Args = unknown> = (
  kernel: Kernel,
  process: Process,
  call: Args,
) => Outcome
export type SystemCallEntry = readonly [type: object, handler: SystemCallHandler]

/** A handler returns `{ result }`, or nothing if it will resume the process later. */
export function handle<Call extends SystemCall<unknown>>(
  type: new (...args: never[]) => Call,
  handler: SystemCallHandler<NoInfer<Call>['args']>,
): SystemCallEntry {
  return [type, handler as SystemCallHandler]
}
