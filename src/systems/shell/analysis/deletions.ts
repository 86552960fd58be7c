/** Tells a deletion from a write, where it is proposed and where it is read. Their records are alike. */
import type { LessonRun, Packet, RecordIndex, Trace } from '../../../analysis/api.ts'
import { cached, countWhile, recordsOf } from '../../../analysis/api.ts'
import { groupBy } from '../../../base/group-by.ts'
import { Rule } from '../records.ts'
import { nameIn } from './request-names.ts'
import { baseName, isRemote } from './work.ts'

const deletionsOf = cached(
  ({ notes }: Trace) =>
    new Set(notes?.work.decisions.filter(({ rule }) => rule === Rule.deletion).map(({ at }) => at)),
)

/** Whether a `changeWrites` record proposes a deletion. The client states that beside the trace. */
export const isDeletion = (trace: Trace, record: RecordIndex): boolean =>
  deletionsOf(trace).has(record)

const storesOf = cached((trace: Trace) =>
  groupBy(recordsOf(trace, ['replicaStored']), ({ path }) => path),
)

/** Whether a read has found the mark that a deletion leaves, which has a version like any file. */
export const findsDeletion = (
  trace: Trace,
  read: { readonly path: string; readonly version: number; readonly index: RecordIndex },
): boolean => {
  const stored = storesOf(trace)
    .get(read.path)
    ?.findLast(({ index, version }) => index < read.index && Math.abs(version) === read.version)
  return stored !== undefined && stored.version < 0
}

const proposalsOf = cached((trace: Trace) =>
  groupBy(recordsOf(trace, ['changeProposed', 'changeWrites']), ({ entity }) => entity),
)

export interface StagedChange {
  readonly verb: 'WRITE' | 'DELETE' | 'CHANGE'
  /** How many files it changes besides the one that its packet names. */
  readonly others: number
}

/** What a request stages. It has all the changes that its process proposes for one site, but names only the first. */
export function stagedBy(run: LessonRun, packet: Packet): StagedChange {
  const [{ trace, setup }, { exchange, sent }, name] = [run, packet, nameIn(run, packet)]
  const own = proposalsOf(trace).get(trace.parentOf(exchange)) ?? []
  const end = countWhile(own, ({ index }) => index < sent)
  let start = end
  while (own[start - 1]?.type === 'changeWrites') start--
  const writes = own.slice(start, end).filter((each) => each.type === 'changeWrites')
  const sites = [...groupBy(writes, ({ path }) => isRemote(setup, path)).values()].filter(
    ([first]) => baseName(first?.path ?? '') === name,
  )
  const deletes = new Set(sites.flat().map(({ index }) => isDeletion(trace, index)))
  return {
    verb: deletes.size > 1 ? 'CHANGE' : deletes.has(true) ? 'DELETE' : 'WRITE',
    others: (sites[0]?.length ?? 1) - 1,
  }
}
