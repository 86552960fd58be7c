/** Tells a proposed deletion from a write. Their records are alike, so the client states the difference beside the trace. */
import type { Packet, RecordIndex, Trace } from '../../../analysis/api.ts'
import { perTrace, recordsOf } from '../../../analysis/api.ts'
import { lastBefore } from '../../../analysis/lesson/sorted.ts'
import { groupBy } from '../../../trace/group-by.ts'
import { Rule } from '../records.ts'
import { baseName } from './work.ts'

const deletionsOf = perTrace(
  ({ notes }) =>
    new Set(notes?.work.decisions.filter(({ rule }) => rule === Rule.deletion).map(({ at }) => at)),
)

/** Whether a `changeWrites` record proposes a deletion. */
export const isDeletion = (trace: Trace, record: RecordIndex): boolean =>
  deletionsOf(trace).has(record)

const proposalsOf = perTrace((trace) =>
  groupBy(recordsOf(trace, ['changeWrites']), ({ entity, path }) => `${entity} ${baseName(path)}`),
)

/** Whether a request that stages a change deletes the file that it names. */
export function stagesDeletion(trace: Trace, { exchange, text, sent }: Packet): boolean {
  const own = proposalsOf(trace).get(`${trace.parentOf(exchange)} ${text}`)
  const proposal = lastBefore(own, { index: sent })
  return proposal !== undefined && isDeletion(trace, proposal.index)
}
