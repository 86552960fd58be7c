/**
 * The coordinator of two-phase commit with presumed abort. Its forced COMMIT record is the commit point. A transaction
 * with no record has aborted, so aborts are not logged.
 */

import type { Message, Pid, Program, Received, Step } from '../../../../kernel/api.ts'
import {
  Delay,
  Emit,
  GetTime,
  message,
  Note,
  Receive,
  Reply,
  Result,
  tellRefusal,
} from '../../../../kernel/api.ts'
import { Log } from '../../../storage/model/log/log.ts'
import { CommitRecord, DecidedBy } from '../../records.ts'
import { Request } from '../protocol.ts'
import { type Answers, askAll, type Recipients } from './ask-all.ts'
import {
  branchOf,
  countSites,
  decided,
  recordInWords,
  type Sites,
  type Tid,
  traceState,
  withSite,
  write,
} from './transaction.ts'

export interface CoordinatorOptions extends Recipients {
  /** Coordinators use disjoint transaction ids: `tid % count === index`. */
  readonly among?: { readonly index: number; readonly count: number }
  readonly logBlocks: number
  /** Mutant: `before-force` announces a commit before it is on disk. */
  readonly tell: 'after-force' | 'before-force'
}

export function* coordinator(options: CoordinatorOptions): Program {
  const log = yield* Log.open(recordInWords, { firstBlock: 0, blocks: options.logBlocks })
  if (!log) return yield* Note('There is no disk for the log.')
  const server = new Coordinator(options, log)
  yield* server.recover()
  yield* server.serve()
}

/** Issues transaction ids from the clock, so that none is reused after a reboot. */
export class TidSource {
  private latest = 0;

  *next(among: CoordinatorOptions['among']): Step<Tid> {
    const nowMs = Math.floor((yield* GetTime()) / 1e6)
    let tid = Math.max(this.latest + 1, nowMs)
    while (among && tid % among.count !== among.index) tid++
    this.latest = tid
    if (among && tid > nowMs) yield* Delay((tid - nowMs) * 1e6)
    return tid
  }
}

export class Coordinator {
  protected readonly options: CoordinatorOptions
  protected readonly log: Log
  protected readonly undecided = new Map<Tid, 'active' | 'ending'>()
  protected readonly outcomes = new Map<Tid, { readonly commit: boolean; unacknowledged: Sites }>()
  private readonly ids = new TidSource()

  constructor(options: CoordinatorOptions, log: Log) {
    this.options = options
    this.log = log
  }

  /** Resends COMMIT for each transaction without an END record. */
  *recover(): Step {
    for (const { type, transaction, text } of this.log.found)
      this.outcomes.set(transaction, {
        commit: true,
        unacknowledged: type === CommitRecord.commit ? Number(text) : 0,
      })
    for (const [tid, { unacknowledged }] of this.outcomes) {
      yield* Emit('recovered', { state: 'committed' }, branchOf(tid))
      yield* traceState(tid, 'committed', true)
      if (unacknowledged === 0) continue
      yield* decided(tid, true, DecidedBy.log)
      yield* this.announce(tid, true, unacknowledged)
    }
  }

  /** Several threads may run this if the log is shared. */
  *serve(): Program {
    for (;;) {
      const { from, message: request } = yield* this.receive()
      const { code, value: tid, text } = request
      if (code === Request.begin) yield* this.begin(from)
      else if (code === Request.commit || code === Request.abortNow) yield* this.end(from, request)
      else if (code === Request.inquire)
        yield* Reply(message(this.stateOf(tid) ?? (yield* this.presume(tid))), from)
      else if (code === Request.acknowledge) {
        yield* this.acknowledge(tid, withSite(0, Number(text)))
        yield* Reply(message(Result.ok), from)
      } else yield* Reply(message(Result.refused), from)
    }
  }

  /** A subclass serves requests of its own here. */
  protected *receive(): Step<Received> {
    return yield* Receive()
  }

  private *begin(from: Pid): Step {
    const tid = yield* this.ids.next(this.options.among)
    this.undecided.set(tid, 'active')
    yield* traceState(tid, 'active', false)
    yield* Reply(message(Result.ok, tid), from)
  }

  private stateOf(tid: Tid): number | undefined {
    if (this.undecided.has(tid)) return Request.undecided
    const known = this.outcomes.get(tid)
    return known && (known.commit ? Request.committed : Request.aborted)
  }

  private *end(from: Pid, { code, value: tid, text }: Message): Step {
    if (this.undecided.get(tid) !== 'active') {
      const state = this.stateOf(tid)
      if (!state) yield* tellRefusal(`to end T${tid}`, 'there is no such transaction', tid)
      return void (yield* Reply(message(state ?? Result.refused), from))
    }
    this.undecided.set(tid, 'ending')
    let sites = Number(text)
    if (code === Request.commit) {
      yield* Emit('commitBegun', { participants: countSites(sites) }, branchOf(tid))
      const votes = yield* this.collectVotes(tid, sites)
      const prepared = votes.of(Request.yes)
      if (votes.missing === 0 && votes.refused === 0 && (yield* this.decideCommit(tid, prepared))) {
        yield* Reply(message(Request.committed), from)
        if (this.options.tell === 'after-force') yield* this.announce(tid, true, prepared)
        return
      }
      // Sites that voted NO or read-only have finished already.
      sites &= ~votes.refused & ~votes.of(Request.readOnly)
    }
    yield* this.decideAbort(tid, sites)
    yield* Reply(message(Request.aborted), from)
    yield* this.announce(tid, false, sites)
  }

  /** Phase 1. */
  protected *collectVotes(tid: Tid, sites: Sites): Step<Answers> {
    return yield* askAll(this.options, message(Request.prepare, tid, String(sites)), sites, [
      Request.yes,
      Request.readOnly,
    ])
  }

  /** The commit point. False if the record cannot be written. */
  protected *decideCommit(tid: Tid, prepared: Sites): Step<boolean> {
    const isEarly = this.options.tell === 'before-force' && prepared !== 0
    if (isEarly) {
      yield* decided(tid, true, DecidedBy.votes)
      yield* this.announce(tid, true, prepared)
    }
    // Read-only participants never ask for the decision.
    if (prepared !== 0 && !(yield* this.logCommit(tid, prepared))) return false
    this.undecided.delete(tid)
    this.outcomes.set(tid, { commit: true, unacknowledged: isEarly ? 0 : prepared })
    if (!isEarly) yield* decided(tid, true, DecidedBy.votes)
    yield* traceState(tid, 'committed', prepared !== 0)
    return true
  }

  protected *logCommit(tid: Tid, prepared: Sites): Step<boolean> {
    return yield* write(this.log, 'force', CommitRecord.commit, tid, String(prepared))
  }

  protected *decideAbort(tid: Tid, _sites: Sites): Step {
    this.undecided.delete(tid)
    this.outcomes.set(tid, { commit: false, unacknowledged: 0 })
    yield* decided(tid, false, DecidedBy.votes)
    yield* traceState(tid, 'aborted', false)
  }

  /** Phase 2. A participant that misses it asks later. */
  protected *announce(tid: Tid, isCommit: boolean, sites: Sites): Step {
    if (sites === 0) return
    const decision = message(isCommit ? Request.commitNow : Request.abortNow, tid, String(sites))
    const answers = yield* askAll(this.options, decision, sites, null)
    yield* this.acknowledge(tid, answers.of(isCommit ? Request.committed : Request.aborted))
  }

  *acknowledge(tid: Tid, sites: Sites): Step {
    const outcome = this.outcomes.get(tid)
    if (!outcome || outcome.unacknowledged === 0) return
    outcome.unacknowledged &= ~sites
    if (outcome.unacknowledged !== 0) return
    yield* write(this.log, 'append', CommitRecord.end, tid)
    yield* this.forget(tid)
  }

  protected *forget(tid: Tid): Step {
    yield* Emit('forgotten', {}, branchOf(tid))
  }

  /** The reply to an inquiry about an unknown transaction. */
  protected *presume(tid: Tid): Step<number> {
    this.outcomes.set(tid, { commit: false, unacknowledged: 0 })
    yield* decided(tid, false, DecidedBy.presumption)
    yield* traceState(tid, 'aborted', false)
    return Request.aborted
  }
}
