/** Work and waiting, labelled in the trace. */
import { Compute, Emit, P, type Program, type Semaphore } from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'

export function* work(label: string, ms: number): Program {
  yield* Emit(Kind.threadActivity, null, 0, label)
  yield* Compute(Math.round(ms * 1e6))
}

export function* acquire(semaphore: Semaphore, label = `P(${semaphore.name})`): Program {
  if (semaphore.count === 0) yield* Emit(Kind.threadActivity, null, 1, label)
  yield* P(semaphore)
}
