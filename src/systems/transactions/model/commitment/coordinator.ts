/**
 * The coordinator of two-phase commit with presumed abort.
 *
 *     coordinator                          each participant
 *     PREPARE             ------------->   force PREPARED
 *                         <-------------   YES
 *     force COMMIT: the commit point
 *     COMMIT              ------------->   force COMMIT, release the locks
 *                         <-------------   ACK
 *     append END
 *
 * One NO or one missing vote leads to ABORT. A transaction without a COMMIT record has aborted, so an
 * abort is never logged. A participant that misses the decision asks for it with DECISION?
 */

import type {
  Message,
  Pid,
  Program,
  Reason,
  Received,
  Step,
} from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Emit,
  IfLost,
  machineOf,
  message,
  Note,
  Receive,
  Reply,
  Result,
  recordRefusal,
} from '../../../../simulation/kernel/api.ts'
import { Log } from '../../../storage/model/log/log.ts'
import { CommitRecord, DecidedBy } from '../../records.ts'
import { Request } from '../protocol.ts'
import { type Answers, askAll, type Recipients } from './ask-all.ts'
import {
  branchOf,
  countSites,
  countsIn,
  type DecidedHow,
  except,
  hasSite,
  type IdSpace,
  NO_SITES,
  recordDecision,
  recordInWords,
  type Sites,
  sitesIn,
  sitesText,
  type Tid,
  TidSource,
  traceRecovered,
  traceState,
  withSite,
  write,
} from './transaction.ts'

function* twoPhaseCommit(coordinator: Coordinator, client: Pid, tid: Tid, sites: Sites): Step {
  const votes = yield* coordinator.collectVotes(tid, sites)
  if (votes.areAllAccepted) yield* commitAll(coordinator, client, tid, votes)
  else
    yield* abortAll(
      coordinator,
      client,
      tid,
      stillWaiting(sites, votes),
      lackingVote(coordinator.options, votes),
      votes,
    )
}

/** Phase 1. Each vote is the reply to a request. */
function* sendPrepare(
  recipients: Recipients,
  tid: Tid,
  sites: Sites,
  counts: readonly number[] = [],
): Step<Answers> {
  const request = message(Request.prepare, tid, [sites, ...counts].join(' '))
  return yield* askAll(recipients, request, sites, [Request.yes, Request.readOnly])
}

function* commitAll(coordinator: Coordinator, client: Pid, tid: Tid, votes: Answers): Step {
  const prepared = votes.of(Request.yes)
  // If every participant only read, none will ask for the decision, and it needs no record.
  if (prepared !== NO_SITES) {
    const isOnDisk = yield* coordinator.logCommit(tid, prepared) // THE COMMIT POINT
    if (!isOnDisk)
      return yield* abortAll(coordinator, client, tid, prepared, coordinator.whyNoCommit)
  }
  yield* coordinator.decideCommit(tid, prepared)
  yield* Because('commits', coordinator.whyCommit(votes)).restsOn(...votes.grounds)
  yield* Reply(message(Request.committed), client)
  yield* coordinator.announce(tid, true, prepared)
}

function* abortAll(
  coordinator: Coordinator,
  client: Pid,
  tid: Tid,
  sites: Sites,
  reason: Reason,
  votes?: Answers,
): Step {
  yield* coordinator.decideAbort(tid, sites)
  yield* Because('aborts', reason).restsOn(...(votes?.grounds ?? []))
  yield* Reply(message(Request.aborted), client)
  yield* coordinator.announce(tid, false, sites)
}

/** Phase 2. */
function* sendDecision(coordinator: Coordinator, tid: Tid, isCommit: boolean, sites: Sites): Step {
  const decision = message(isCommit ? Request.commitNow : Request.abortNow, tid, sitesText(sites))
  const replies = yield* askAll(coordinator.decisionRecipients, decision, sites, null)
  yield* coordinator.acknowledge(tid, replies.of(isCommit ? Request.committed : Request.aborted))
}

/** After the last ACK no participant will ask again, so the coordinator may forget the transaction. */
function* onAck(coordinator: Coordinator, tid: Tid, sites: Sites): Step {
  const outcome = coordinator.outcomes.get(tid)
  if (!outcome || outcome.unacknowledged === NO_SITES) return
  outcome.unacknowledged = except(outcome.unacknowledged, sites)
  if (outcome.unacknowledged !== NO_SITES) return
  yield* write(coordinator.log, 'append', CommitRecord.end, tid)
  yield* coordinator.forget(tid)
}

function* onDecisionRequest(coordinator: Coordinator, participant: Pid, tid: Tid): Step {
  const answer = coordinator.stateOf(tid) ?? (yield* coordinator.presume(tid))
  yield* Reply(message(answer), participant)
}

/** After a crash, COMMIT is resent for each COMMIT record that has no END record. */
function* recoverFromLog(coordinator: Coordinator): Step {
  for (const { type, transaction, text } of coordinator.log.found) {
    const unacknowledged = type === CommitRecord.commit ? sitesIn(text) : NO_SITES
    coordinator.outcomes.set(transaction, { commit: true, unacknowledged })
  }
  for (const [tid, { unacknowledged }] of coordinator.outcomes) {
    yield* traceRecovered(tid, 'committed')
    if (unacknowledged === NO_SITES) continue
    yield* recordDecision(tid, true, DecidedBy.log)
    yield* Because(...RESENDS_COMMIT)
    yield* coordinator.announce(tid, true, unacknowledged)
  }
}

// The protocol ends here. The rest is the coordinator's state and its server loop.

/** A site that voted to abort, or only read, has finished already. */
const stillWaiting = (sites: Sites, votes: Answers): Sites =>
  except(sites, votes.refused, votes.of(Request.readOnly))

/** The log does not tell whether any COMMIT went out before the crash, so the act does not say “again”. */
export const RESENDS_COMMIT = [
  'sends COMMIT',
  'its log has the COMMIT record, but does not show that every participant has acknowledged',
] as const

/** Names only the first, because sequential calls do not ask the others. */
function lackingVote({ participants }: Recipients, { refused, missing }: Answers): Reason {
  const site = machineOf(participants.find((_, i) => hasSite(refused || missing, i)) as Pid)
  const vote = refused ? `${site} has voted NO` : `no vote has come from ${site}`
  return `a commit needs every participant’s YES, but ${vote}`
}

export interface CoordinatorOptions extends Recipients, IdSpace {
  readonly logBlocks: number
}

export function* coordinator(options: CoordinatorOptions, Variant = Coordinator): Program {
  const log = yield* Log.open(recordInWords, { firstBlock: 0, blocks: options.logBlocks })
  if (!log) return yield* Note('There is no disk for the log.')
  const server = new Variant(options, log)
  yield* server.recover()
  yield* server.serve()
}

/** The protocol calls its steps through these methods, so that a variant can replace any of them. */
export class Coordinator {
  whyNoCommit = 'it cannot write COMMIT to its log'
  protected whyAbortAsked = 'the client program ends the transaction with ABORT'
  readonly options: CoordinatorOptions
  readonly log: Log
  readonly outcomes = new Map<Tid, { readonly commit: boolean; unacknowledged: Sites }>()
  protected readonly undecided = new Map<Tid, 'active' | 'ending'>()
  /** The client's numbers of operations at each site, which PREPARE passes on. */
  private readonly counts = new Map<Tid, readonly number[]>()
  private readonly ids = new TidSource()

  constructor(options: CoordinatorOptions, log: Log) {
    this.options = options
    this.log = log
  }

  get decisionRecipients(): Recipients {
    return this.options
  }
  collectVotes(tid: Tid, sites: Sites): Step<Answers> {
    return sendPrepare(this.options, tid, sites, this.counts.get(tid))
  }
  whyCommit(votes: Answers): string {
    if (votes.of(Request.yes) === NO_SITES) return 'no participant has changed anything'
    const all = votes.of(Request.readOnly) === NO_SITES ? 'every participant' : 'every writer'
    return `${all} has voted YES`
  }

  /** False if the record cannot be written. */
  logCommit(tid: Tid, prepared: Sites): Step<boolean> {
    return write(this.log, 'force', CommitRecord.commit, tid, String(prepared))
  }
  decideCommit(tid: Tid, prepared: Sites): Step {
    return this.decide(tid, true, DecidedBy.votes, prepared)
  }
  decideAbort(tid: Tid, _sites: Sites): Step {
    return this.decide(tid, false, DecidedBy.votes, NO_SITES)
  }
  *announce(tid: Tid, isCommit: boolean, sites: Sites): Step {
    if (sites !== NO_SITES) yield* sendDecision(this, tid, isCommit, sites)
  }
  acknowledge(tid: Tid, sites: Sites): Step {
    return onAck(this, tid, sites)
  }
  *forget(tid: Tid): Step {
    yield* Emit('forgotten', {}, branchOf(tid))
  }
  /** The answer to DECISION? about an unknown transaction. */
  *presume(tid: Tid): Step<number> {
    yield* this.decide(tid, false, DecidedBy.presumption, NO_SITES)
    yield* Because('presumes abort', 'its log has no COMMIT record for the transaction')
    return Request.aborted
  }
  *recover(): Step {
    yield* IfLost(
      () =>
        this.undecided.size > 0 && ['forgets the transaction', 'no decision has reached its disk'],
    )
    yield* recoverFromLog(this)
  }

  protected *decide(tid: Tid, commit: boolean, by: DecidedHow, unacknowledged: Sites): Step {
    this.undecided.delete(tid)
    this.outcomes.set(tid, { commit, unacknowledged })
    yield* recordDecision(tid, commit, by)
    yield* traceState(tid, commit ? 'committed' : 'aborted', commit && unacknowledged !== NO_SITES)
  }

  /** A reply code, or undefined for an unknown transaction. */
  stateOf(tid: Tid): number | undefined {
    if (this.undecided.has(tid)) return Request.undecided
    const known = this.outcomes.get(tid)
    return known && (known.commit ? Request.committed : Request.aborted)
  }

  /** Several threads may run this if the log is shared. */
  *serve(): Program {
    for (;;) {
      const { from, message: request } = yield* this.receive()
      const { code, value: tid, text } = request
      if (code === Request.begin) yield* this.begin(from)
      else if (code === Request.commit || code === Request.abortNow) yield* this.end(from, request)
      else if (code === Request.inquire) yield* onDecisionRequest(this, from, tid)
      else if (code === Request.acknowledge) {
        yield* this.acknowledge(tid, withSite(NO_SITES, Number(text)))
        yield* Reply(message(Result.ok), from)
      } else yield* Reply(message(Result.refused), from)
    }
  }

  /** A subclass serves requests of its own here. */
  protected *receive(): Step<Received> {
    return yield* Receive()
  }

  private *begin(client: Pid): Step {
    const tid = yield* this.ids.next(this.options)
    this.undecided.set(tid, 'active')
    yield* traceState(tid, 'active', false)
    yield* Reply(message(Result.ok, tid), client)
  }

  private *end(client: Pid, { code, value: tid, text }: Message): Step {
    if (this.undecided.get(tid) !== 'active') {
      const state = this.stateOf(tid)
      if (!state) yield* recordRefusal(`to end T${tid}`, 'there is no such transaction', tid)
      return void (yield* Reply(message(state ?? Result.refused), client))
    }
    this.undecided.set(tid, 'ending')
    const sites = sitesIn(text)
    if (code !== Request.commit)
      return yield* abortAll(this, client, tid, sites, this.whyAbortAsked)
    yield* Emit('commitBegun', { participants: countSites(sites) }, branchOf(tid))
    this.counts.set(tid, countsIn(text))
    yield* twoPhaseCommit(this, client, tid, sites)
    this.counts.delete(tid)
  }
}
