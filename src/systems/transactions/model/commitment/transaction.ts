/** Transaction ids, site sets and log records, shared by the coordinator and the participants. */
import {
  Delay,
  Emit,
  GetTime,
  State,
  type Step,
  type TracedObject,
} from '../../../../simulation/kernel/api.ts'
import { BRANCH_STATES, type BranchState, Field } from '../../../../simulation/trace/fields.ts'
import type { Log } from '../../../storage/model/log/log.ts'
import type { LogRecord } from '../../../storage/model/log/log-block.ts'
import { CommitRecord, type DecidedBy, type Vote } from '../../records.ts'

/** A transaction id: the coordinator's clock at its begin, ms. */
export type Tid = number
export type DecidedHow = (typeof DecidedBy)[keyof typeof DecidedBy]

export interface IdSpace {
  /** Coordinators use disjoint transaction ids: `tid % count === index`. */
  readonly among?: { readonly index: number; readonly count: number }
}

/** Issues transaction ids from the clock, so that none is reused after a reboot. */
export class TidSource {
  private latest = 0;

  *next({ among }: IdSpace): Step<Tid> {
    const nowMs = Math.floor((yield* GetTime()) / 1e6)
    let tid = Math.max(this.latest + 1, nowMs)
    while (among && tid % among.count !== among.index) tid++
    this.latest = tid
    if (among && tid > nowMs) yield* Delay((tid - nowMs) * 1e6)
    return tid
  }
}

/** A bit set of participant indexes, 30 at most. */
export type Sites = number

export const NO_SITES: Sites = 0
export const hasSite = (sites: Sites, place: number) => ((sites >>> place) & 1) === 1
export const withSite = (sites: Sites, place: number): Sites => sites | (1 << place)
export const except = (sites: Sites, ...others: Sites[]): Sites =>
  others.reduce((rest, each) => rest & ~each, sites)

/** Messages and log records carry a set of sites in their text. */
export const sitesText = (sites: Sites): string => String(sites)
/** A request to end a transaction names its sites, and may add the number of operations sent to each, as in `3 2 1`. */
export const sitesIn = (text: string): Sites => Number(text.split(' ')[0])
export const countsIn = (text: string): number[] => text.split(' ').slice(1).map(Number)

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

export function* traceRecovered(tid: Tid, state: BranchState): Step {
  yield* Emit('recovered', { state }, branchOf(tid))
  yield* traceState(tid, state, true)
}

export function* traceVote(tid: Tid, vote: keyof typeof Vote): Step {
  yield* Emit('voted', { vote }, branchOf(tid))
}

/** Records this site's decision in the trace. */
export function* recordDecision(tid: Tid, commit: boolean, by: DecidedHow): Step {
  yield* Emit('decided', { decision: commit ? 'commit' : 'abort', source: by }, branchOf(tid))
}
