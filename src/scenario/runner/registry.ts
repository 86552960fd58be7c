/** What a simulator can do beside running kernels: the programs that it can cast, and the checks and metrics it knows. */

import type { KernelExtension } from '../../simulation/kernel/extension.ts'
import type { CodeLabels } from '../../simulation/kernel/message.ts'
import type { Checker, Metric } from '../../simulation/trace/fold.ts'
import type { DiskImage, Programs } from './build-machines.ts'

export interface Registry {
  readonly programs: Programs
  readonly codeLabels: CodeLabels
  readonly diskImage: DiskImage
  readonly extensions: readonly KernelExtension[]
  readonly checkers: Readonly<Record<string, Checker>>
  readonly metrics: Readonly<Record<string, Metric>>
  /** What watches every run. */
  readonly common: { readonly checkers: readonly Checker[]; readonly metrics: readonly Metric[] }
}
