/** DiskRead and DiskWrite: the process blocks until its block has passed under the head. */

import type { Outcome } from '../../engine/program.ts'
import { ABSENT, type Disk, type DiskAnswer } from '../../hardware/disk/disk.ts'
import { costOf } from '../costs/costs.ts'
import type { Kernel } from '../kernel.ts'
import type { Process } from '../process/process.ts'
import { wake } from '../process/run-process.ts'
import type {
  DiskReadCall,
  DiskWriteAllCall,
  DiskWriteCall,
  NameBlockCall,
  NameContentCall,
} from '../process/system-calls.ts'

type DiskCall = DiskReadCall['args'] | DiskWriteCall['args']

/**
 * The trap's cost is not published, so that of a Send is assumed. It runs ahead of bookkeeping, so that a server's
 * read-ahead overlaps with the kernel's work after a Reply.
 */
export function diskAccess(
  kernel: Kernel,
  process: Process,
  call: DiskCall,
): { readonly result: DiskAnswer } | undefined {
  const disk = kernel.disks[call.disk - 1]
  if (!disk) return { result: ABSENT }
  const name = 'bytes' in call ? 'DiskWrite' : 'DiskRead'
  kernel.cpu.urgent(costOf(kernel.costs.send), name, trapped, { kernel, process, call, disk })
  return undefined
}

interface Using {
  readonly kernel: Kernel
  readonly process: Process
  readonly call: DiskCall
  readonly disk: Disk
}

function trapped({ kernel, process, call, disk }: Using): void {
  if (process.dead) return
  process.become('on-disk')
  const done = (answer: DiskAnswer) => wake(kernel, process, answer)
  if ('bytes' in call) disk.write(call.block, call.bytes, done)
  else disk.read(call.block, done)
}

/** Writes to several disks in parallel, for the cost of one trap. */
export function diskWriteAll(
  kernel: Kernel,
  process: Process,
  call: DiskWriteAllCall['args'],
): Outcome {
  const writing = { kernel, process, call }
  kernel.cpu.urgent(costOf(kernel.costs.send), 'DiskWrite', trappedAll, writing)
  return undefined
}

interface Writing {
  readonly kernel: Kernel
  readonly process: Process
  readonly call: DiskWriteAllCall['args']
}

function trappedAll({ kernel, process, call }: Writing): void {
  if (process.dead) return
  process.become('on-disk')
  const { block, bytes, disks } = call
  const answers: DiskAnswer[] = disks.map(() => ABSENT)
  let left = disks.length
  const { cause } = kernel.sim
  disks.forEach((number, i) => {
    kernel.sim.cause = cause
    const done = (answer: DiskAnswer): void => {
      answers[i] = answer
      if (--left === 0) wake(kernel, process, answers)
    }
    const disk = kernel.disks[number - 1]
    if (disk) disk.write(block, bytes, done)
    else done(ABSENT)
  })
}

// Labels for the trace ----------------------------------------------------------------------------
export function nameBlock(
  kernel: Kernel,
  { block, label, disk, role }: NameBlockCall['args'],
): Outcome {
  kernel.disks[disk - 1]?.nameBlock(block, label, role)
  return { result: undefined }
}

export function nameContent(kernel: Kernel, call: NameContentCall['args']): Outcome {
  const { block, bytes, text, disk } = call
  kernel.disks[disk - 1]?.nameContent(block, bytes, text)
  return { result: undefined }
}
