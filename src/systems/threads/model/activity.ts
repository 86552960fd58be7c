/** Work and waiting, labelled in the trace. */
import { Compute, Emit, P, type Program, type Semaphore } from '../../../simulation/kernel/api.ts'

export function* work(label: string, ms: number): Program {
  yield* Emit('threadActivity', { activity: 'working', label })
  yield* Compute(Math.round(ms * 1e6))
}

export function* acquire(semaphore: Semaphore, label = `P(${semaphore.name})`): Program {
  if (semaphore.count === 0) yield* Emit('threadActivity', { activity: 'waiting', label })
  yield* P(semaphore)
}
