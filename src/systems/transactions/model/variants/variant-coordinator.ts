/** A multithreaded coordinator for every commit variant. It really forgets, so a wrong presumption does harm. */

import type { Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  Emit,
  Fork,
  IfLost,
  Note,
  ReceiveDatagram,
} from '../../../../simulation/kernel/api.ts'
import { Log } from '../../../storage/model/log/log.ts'
import { CommitRecord, DecidedBy } from '../../records.ts'
import { Answers, type Recipients } from '../commitment/ask-all.ts'
import { Coordinator, type CoordinatorOptions, RESENDS_COMMIT } from '../commitment/coordinator.ts'
import {
  branchOf,
  hasSite,
  recordInWords,
  type Sites,
  sitesIn,
  sitesText,
  type Tid,
  withSite,
  write,
} from '../commitment/transaction.ts'
import { Request } from '../protocol.ts'
import { precommitQuorum, terminateByQuorum } from './quorum.ts'
import { ackFor, type ManagerOptions, retryNs, sendOneWay } from './variant.ts'

interface Options extends ManagerOptions, CoordinatorOptions {
  /** Mutant: presumed commit without its COLLECTING record. */
  readonly skipsCollecting: boolean
}

export function* variantCoordinator(options: Options): Program {
  const log = yield* Log.open(recordInWords)
  if (!log) return yield* Note('There is no disk for the log.')
  yield* log.share(options.groupCommitNs)
  const server = new VariantCoordinator(options, log)
  yield* server.recover()
  for (let i = 0; i < options.threads; i++) yield* Fork('worker', () => server.serve())
  for (;;) {
    const { datagram } = yield* ReceiveDatagram(Number.POSITIVE_INFINITY)
    const [tid = 0, place = 0] = datagram?.content.words ?? []
    yield* server.acknowledge(tid, withSite(0, place))
  }
}

class VariantCoordinator extends Coordinator {
  private readonly settings: Options
  /** Transactions whose PRECOMMIT record was found by recovery. */
  private readonly resumed = new Set<Tid>()

  constructor(options: Options, log: Log) {
    super(options, log)
    this.settings = options
    this.whyAbortAsked = 'one of the client’s operations has failed'
    if (options.variant.threePhase) this.whyNoCommit = 'it cannot get a majority to log PRECOMMIT'
  }

  override *recover(): Step {
    yield* IfLost(
      () => this.undecided.size > 0 && ['keeps only its log', 'a crash erases its memory'],
    )
    for (const [tid, { type, text }] of new Map(
      this.log.found.map((record) => [record.transaction, record]),
    )) {
      const isPresumed = type === CommitRecord.commit && this.settings.variant.presumes === 'commit'
      if (type === CommitRecord.end || isPresumed) continue
      this.undecided.set(tid, 'ending')
      yield* Fork('recovery', () => this.resume(tid, type, sitesIn(text)))
    }
  }

  private *resume(tid: Tid, lastRecord: number, sites: Sites): Program {
    let commit = lastRecord === CommitRecord.commit
    if (lastRecord === CommitRecord.precommit) {
      this.resumed.add(tid)
      commit = yield* this.logCommit(tid, sites)
      if (commit) {
        yield* this.decideCommit(tid, sites)
        yield* Because('commits', 'a majority has logged PRECOMMIT')
      }
    } else if (commit) {
      yield* this.decide(tid, true, DecidedBy.log, sites)
      yield* Because(...RESENDS_COMMIT)
    }
    if (!commit) {
      yield* this.decideAbort(tid, sites)
      yield* Because(
        'aborts',
        lastRecord === CommitRecord.precommit
          ? this.whyNoCommit
          : 'its log has the transaction, but no COMMIT record',
      )
    }
    yield* this.announce(tid, commit, sites)
  }

  override *collectVotes(tid: Tid, sites: Sites): Step<Answers> {
    const { variant, skipsCollecting } = this.settings
    // Without this record, a crash during the vote would later read as a commit.
    const mustLog = variant.presumes === 'commit' && !skipsCollecting
    if (
      mustLog &&
      !(yield* write(this.log, 'force', CommitRecord.collecting, tid, sitesText(sites)))
    )
      return new Answers(sites)
    return yield* super.collectVotes(tid, sites)
  }

  override *logCommit(tid: Tid, sites: Sites): Step<boolean> {
    if (!this.settings.variant.threePhase) return yield* super.logCommit(tid, sites)
    if (
      !this.resumed.delete(tid) &&
      !(yield* write(this.log, 'force', CommitRecord.precommit, tid, sitesText(sites)))
    )
      return false
    let commit = (yield* precommitQuorum(this.options, tid, sites)) ? true : null
    for (let round = 1; commit === null; round++) {
      yield* Delay(retryNs(round))
      commit = yield* terminateByQuorum(this.options, tid, sites)
    }
    // The quorum has decided, whether or not this write succeeds.
    if (commit) yield* super.logCommit(tid, sites)
    return commit
  }

  override whyCommit(votes: Answers): string {
    return this.settings.variant.threePhase
      ? 'a majority has logged PRECOMMIT after every vote was YES'
      : super.whyCommit(votes)
  }

  override *decideAbort(tid: Tid, sites: Sites): Step {
    if (this.settings.variant.presumes === 'nothing')
      yield* write(this.log, 'force', CommitRecord.abort, tid, sitesText(sites))
    yield* this.decide(tid, false, DecidedBy.votes, sites)
  }

  /** As in R*, no participant waits for another's ACK. Otherwise the variants without an ACK would look faster. */
  override get decisionRecipients(): Recipients {
    return { ...this.options, fanOut: 'parallel' }
  }

  override *announce(tid: Tid, isCommit: boolean, sites: Sites): Step {
    const { variant, participants, self } = this.settings
    const ack = ackFor(variant, isCommit)
    if (ack === 'immediate' && sites !== 0) return yield* super.announce(tid, isCommit, sites)
    for (const [place, to] of participants.entries())
      if (hasSite(sites, place))
        yield* sendOneWay(self, to, isCommit ? 'GLOBAL_COMMIT' : 'GLOBAL_ABORT', tid, place)
    if (ack === 'none' || sites === 0) yield* this.forget(tid)
  }

  override *forget(tid: Tid): Step {
    this.outcomes.delete(tid)
    yield* super.forget(tid)
  }

  /** Presumed nothing also aborts what was undecided at a crash. */
  override *presume(tid: Tid): Step<number> {
    const commit = this.settings.variant.presumes === 'commit'
    yield* Emit('outcomePresumed', { decision: commit ? 'commit' : 'abort' }, branchOf(tid))
    yield* Because(
      commit ? 'presumes commit' : 'presumes abort',
      `it has no record of the transaction, which in this variant means ${commit ? 'COMMIT' : 'ABORT'}`,
    )
    return commit ? Request.committed : Request.aborted
  }
}
