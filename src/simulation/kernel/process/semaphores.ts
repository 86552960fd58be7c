/** Counting semaphores with first-in, first-out waiting. */
import type { Outcome } from '../../engine/program.ts'
import { EntityType } from '../../trace/entities.ts'
import { Field } from '../../trace/fields.ts'
import type { EntityId } from '../../trace/record.ts'
import { handle, type SystemCallEntry } from '../extension.ts'
import type { Kernel } from '../kernel.ts'
import type { Process } from './process.ts'
import { blockOn, fail, wake } from './run-process.ts'
import { CreateSemaphoreCall, PCall, VCall } from './thread-calls.ts'

export interface Semaphore {
  readonly name: string
  readonly entity: EntityId
  readonly waiters: Process[]
  count: number
}

export const SEMAPHORE_CALLS: readonly SystemCallEntry[] = [
  handle(CreateSemaphoreCall, create),
  handle(PCall, wait),
  handle(VCall, signal),
]

function create(
  kernel: Kernel,
  process: Process,
  { name, count }: CreateSemaphoreCall['args'],
): Outcome {
  if (!Number.isInteger(count) || count < 0)
    return fail(
      kernel,
      process,
      `Semaphore ${name} needs a non-negative integer count, not ${count}.`,
    )
  const entity = kernel.sim.entity(EntityType.variable, process.entity, name)
  kernel.sim.begin(entity, Field.value, count)
  return { result: { name, entity, count, waiters: [] } satisfies Semaphore }
}

function wait(kernel: Kernel, process: Process, { semaphore }: PCall['args']): Outcome {
  if (semaphore.count > 0) return add(kernel, semaphore, -1)
  semaphore.waiters.push(process)
  return blockOn(kernel, process, `semaphore ${semaphore.name}`)
}

function signal(kernel: Kernel, _process: Process, { semaphore }: VCall['args']): Outcome {
  let next = semaphore.waiters.shift()
  while (next?.dead) next = semaphore.waiters.shift()
  if (!next) return add(kernel, semaphore, 1)
  wake(kernel, next, undefined)
  return { result: undefined }
}

function add({ sim }: Kernel, semaphore: Semaphore, amount: number): Outcome {
  sim.change(semaphore.entity, Field.value, semaphore.count, semaphore.count + amount)
  semaphore.count += amount
  return { result: undefined }
}
