/** Finds the roots of a failure's slice: the writes and handlers on which the failed invariant rests directly. */
import type { InvariantStatus } from '../../analysis/invariants.ts'
import { type Write, writesReadAt } from '../../analysis/protocol/dependencies.ts'
import { type Handler, handlerAt, lastChange } from '../../analysis/protocol/handlers.ts'
import type { Evidence } from '../../trace/dependencies.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import type { Context } from '../context.ts'
import { overwrittenBy } from './overwritten.ts'
import { power, readsOf } from './slice.ts'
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

/** Entries of a history count as equal if this many first characters are, as in the copies of a growing log. */
const ENTRY_START = 30
/** The first writes have the full weight, and each later one this share of the one before. */
const MOST_ROOTS = 3
const LATER_ROOT = 0.8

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

/** The writes that the invariant read, or that last changed its variables. One for each variable comes first. */
function decidingWrites(
  { run: { model } }: Context,
  { witness, evidence, status }: Failure,
): Write[] {
  const read = writesReadAt(model, status.record ?? witness)
  const unread = evidence.variables.flatMap(({ host, name }) => {
    if (read.some((write) => write.host === host && write.variable === name)) return []
    const writes = lastChange(model.trace, host, name, witness)?.writes ?? []
    return writes.findLast(({ variable }) => variable === name) ?? []
  })
  const seen = new Set<string>()
  const isFirst = ({ host, variable }: Write): boolean =>
    seen.size < seen.add(`${host} ${variable}`).size
  // Of equal entries in a history, the earliest tells how the value came about.
  const entryOf = ({ verb, place, value }: Write): string =>
    `${verb} ${place} ${value.slice(0, ENTRY_START)}`
  const isRepeat = (write: Write): boolean =>
    write.verb === 'records' &&
    read.some((each) => each.record < write.record && entryOf(each) === entryOf(write))
  const all = [...read, ...unread].filter((write) => !isRepeat(write))
  return [...new Set([...all.filter((each) => each.verb === 'records' || isFirst(each)), ...all])]
}

/** The writes that were made for one sender, and that the last handler overwrites unread for another. */
function lostUpdates({ run }: Context, { last }: Failure, writes: readonly Write[]): Write[] {
  const { trace } = run.model
  if (!last || last.message === NONE) return []
  return writes.flatMap((write) => {
    const lost = last.writes.includes(write) && overwrittenBy(trace, write)
    if (!lost || readsOf(run.model, write).includes(lost)) return []
    const message = handlerAt(trace, lost.record)?.message ?? NONE
    return message !== NONE && trace.parentOf(message) !== trace.parentOf(last.message) ? lost : []
  })
}

/** A handler that stops with an error notes no reads. The last changes of the variables in the failing line stand for them. */
export function writesBehindError({ run }: Context, { host, at }: Handler): Write[] {
  return (run.summary.error?.variables ?? []).flatMap(({ name }) => {
    const variable = /^self\.(\w+)$/.exec(name)?.[1] ?? ''
    const writes = lastChange(run.model.trace, host, variable, at)?.writes ?? []
    return writes.findLast((write) => write.variable === variable) ?? []
  })
}

export function rootsOfFailure(context: Context, failure: Failure): Map<Write | Handler, number> {
  const writes = decidingWrites(context, failure)
  const { last, stuck } = failure
  return new Map<Write | Handler, number>([
    ...writes.map((write, i) => [write, power(LATER_ROOT, i + 1 - MOST_ROOTS)] as const),
    ...lostUpdates(context, failure, writes).map((write) => [write, 1] as const),
    ...(last ? [[last, writes.length > 0 ? 0.5 : 1] as const] : (stuck?.roots ?? [])),
  ])
}
