/** Merges the core with the systems' kernel extensions. */
import type { ProcessorPreset } from '../../simulation/kernel/costs/costs.ts'
import type { KernelExtension } from '../../simulation/kernel/extension.ts'
import type { KernelConfig } from '../../simulation/kernel/kernel.ts'
import { CORE_CALLS } from '../../simulation/kernel/process/system-call-table.ts'
import { Format } from '../../simulation/kernel/v/packets.ts'
import { V_TRANSPORT } from '../../simulation/kernel/v/transport.ts'
import type { ByteFormat } from '../../simulation/trace/setup.ts'

export interface Extensions {
  readonly dialects: ReadonlyMap<string, Pick<KernelConfig, 'transport' | 'systemCalls'>>
  /** Option keys of all transports, so that a parameter can choose the dialect. */
  readonly options: readonly string[]
  readonly processors: readonly ProcessorPreset[]
  /** They follow V's in `RunSetup.formats`. */
  readonly formats: readonly ByteFormat[]
  readonly formatIndexes: KernelConfig['formats']
}

export function mergeExtensions(all: readonly KernelExtension[]): Extensions {
  const calls = [...CORE_CALLS, ...all.flatMap((each) => each.systemCalls ?? [])]
  const transports = [V_TRANSPORT, ...all.flatMap((each) => each.transports ?? [])]
  // The setup is posted to the page, so it may hold only data.
  const formats = all
    .flatMap((each) => each.formats ?? [])
    .map(({ name, fields }) => ({ name, fields }))
  return {
    dialects: new Map(
      transports.map((transport) => [
        transport.dialect,
        { transport, systemCalls: new Map([...calls, ...(transport.systemCalls ?? [])]) },
      ]),
    ),
    options: transports.flatMap((each) => each.options ?? []),
    processors: all.flatMap((each) => each.processors ?? []),
    formats,
    formatIndexes: new Map(formats.map(({ name }, i) => [name, Object.keys(Format).length + i])),
  }
}
