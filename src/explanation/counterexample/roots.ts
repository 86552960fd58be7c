/** Finds the roots of a failure's chain: the writes and handlers on which the failed invariant rests directly. */
import type { InvariantStatus } from '../../analysis/invariants.ts'
import { type Write, writesReadAt } from '../../analysis/protocol/dependencies.ts'
import { type Handler, handlerAt, lastChange } from '../../analysis/protocol/handlers.ts'
import type { Evidence } from '../../simulation/trace/dependencies.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Context } from '../context.ts'
import type { Root } from './chain.ts'
import { type Stuck, stuckOf } from './stuck.ts'

export interface Failure {
  readonly status: InvariantStatus
  /** The violation, or the return of the operation that cannot be placed. */
  readonly witness: RecordIndex
  readonly evidence: Evidence
  /** The handler after which the invariant is false. A goal that is not met at the end of the run has none. */
  readonly last: Handler | undefined
  /** Present for such a goal. */
  readonly stuck: Stuck | undefined
}

export function failureFrom(context: Context, status: InvariantStatus): Failure | undefined {
  const { trace } = context.run.model
  const { record, kind } = status
  const evidence = record !== null && trace.notes?.dependencies?.evidence.get(record)
  if (!evidence) return undefined
  const returned = evidence.operations.find(({ role }) => role === 'witness')?.returned?.record
  const witness = returned ?? record
  const stuck =
    kind === 'liveness' && returned === undefined ? stuckOf(context, evidence) : undefined
  return { status, witness, evidence, stuck, last: stuck ? undefined : handlerAt(trace, witness) }
}

/** A handler that stops with an error notes no reads. The last changes of the variables in the failing line stand for them. */
export function writesBehindError({ run }: Context, { host, at }: Handler): Write[] {
  return (run.summary.error?.variables ?? []).flatMap(({ name }) => {
    const variable = /^self\.(\w+)$/.exec(name)?.[1] ?? ''
    const writes = lastChange(run.model.trace, host, variable, at)?.writes ?? []
    return writes.findLast((write) => write.variable === variable) ?? []
  })
}

/** The last handler counts as a whole unless the invariant has read one of its writes. */
export function rootsOfFailure(
  { run }: Context,
  { status, witness, last, stuck }: Failure,
): Root[] {
  const read = writesReadAt(run.model, status.record ?? witness)
  const isRead = last?.writes.some((write) => read.includes(write))
  return [...read, ...(last && !isRead ? [last] : []), ...(stuck?.roots ?? [])]
}
