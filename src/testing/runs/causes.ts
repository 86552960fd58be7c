import { causeOf } from '../../analysis/inspector/why.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

/** A record, its deciding cause, that record's cause, and so on. */
export function causeChain(trace: Trace, record: RecordIndex): RecordIndex[] {
  const chain: RecordIndex[] = []
  for (let at = record; at !== NONE; at = causeOf(trace, at, at === record)) chain.push(at)
  return chain
}
