/** Transaction ids, site sets and log records, shared by the coordinator and the participants. */
import { Emit, State, type Step, type TracedObject } from '../../../../kernel/api.ts'
import { BRANCH_STATES, type BranchState, Field } from '../../../../trace/fields.ts'
import type { Log } from '../../../storage/model/log/log.ts'
import type { LogRecord } from '../../../storage/model/log/log-block.ts'
import { CommitRecord, type DecidedBy } from '../../records.ts'

/** A transaction id: the coordinator's clock at its begin, ms. */
export type Tid = number
/** A bit set of participant indexes, 30 at most. */
export type Sites = number

export const hasSite = (sites: Sites, place: number) => ((sites >>> place) & 1) === 1
export const withSite = (sites: Sites, place: number): Sites => sites | (1 << place)
export const withoutSite = (sites: Sites, place: number): Sites => sites & ~(1 << place)

export const countSites = (sites: Sites): number =>
  sites === 0 || Number.isNaN(sites) ? 0 : (sites & 1) + countSites(sites >>> 1)

export const branchOf = (tid: Tid): TracedObject => ({ type: 'branch', name: `T${tid}` })

const RECORD_WORDS = Object.fromEntries(
  Object.entries(CommitRecord).map(([name, type]) => [type, name]),
)
export function recordInWords({ type, transaction }: LogRecord): string {
  return `T${transaction} ${RECORD_WORDS[type] ?? 'record'}`
}

/** Logs a record. False if that fails. */
export function* write(
  log: Log,
  how: 'force' | 'append',
  type: CommitRecord,
  tid: Tid,
  text = '',
): Step<boolean> {
  const record = { type, transaction: tid, text }
  const number = yield* how === 'force' ? log.force(record) : log.append(record)
  if (number > 0) yield* Emit('recordOf', { sequence: number, recordType: type }, branchOf(tid))
  return number > 0
}

/** Records the state in the trace. A crash resets it unless it is logged. */
export function* traceState(tid: Tid, state: BranchState, isLogged: boolean): Step {
  const lost = isLogged ? null : BRANCH_STATES.indexOf('none')
  yield* State(branchOf(tid), Field.branchState, BRANCH_STATES.indexOf(state), lost)
}

/** Records this site's decision in the trace. */
export function* decided(
  tid: Tid,
  commit: boolean,
  by: (typeof DecidedBy)[keyof typeof DecidedBy],
): Step {
  yield* Emit('decided', { decision: commit ? 'commit' : 'abort', source: by }, branchOf(tid))
}
