/** A multithreaded participant for every commit variant. Threads let concurrent transactions share a log write. */

import type { Message, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  Emit,
  Fork,
  logicalHostOf,
  message,
  Note,
  Receive,
  ReceiveDatagram,
  Reply,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { Log } from '../../../storage/model/log/log.ts'
import { DecidedBy } from '../../records.ts'
import { type ParticipantOptions, serveParticipant } from '../commitment/participant.ts'
import { refuse } from '../commitment/site.ts'
import {
  branchOf,
  type DecidedHow,
  hasSite,
  recordInWords,
  type Tid,
} from '../commitment/transaction.ts'
import { ASKS_COORDINATOR } from '../commitment/watcher.ts'
import { Request } from '../protocol.ts'
import { LoggingSite, type SiteOptions } from './logging-site.ts'
import { terminateByQuorum } from './quorum.ts'
import { ackFor, type ManagerOptions, retryNs, sendOneWay } from './variant.ts'

interface Options extends ManagerOptions, SiteOptions, ParticipantOptions {
  readonly coordinator: Pid
  /** Until it aborts an unprepared transaction, or asks about a prepared one. */
  readonly timeoutNs: number
  /** False is a mutant: three-phase commit without its termination protocol. */
  readonly asksPeers: boolean
}

/** How long an unforced record waits for another transaction's force to carry it to disk. */
const LAZY_WRITE_NS = 100e6
const TAKEOVER_NS = 500e6
const LATCH_RETRY_NS = 2e6
const QUORUM_REQUESTS: readonly number[] = [Request.precommit, Request.preabort, Request.askState]

export function* variantParticipant(options: Options): Program {
  const log = yield* Log.open(recordInWords)
  if (!log) return yield* Note('There is no disk for the log.')
  yield* log.share(options.groupCommitNs)
  yield* new VariantParticipant(options, log).run()
}

class VariantParticipant {
  private readonly options: Options
  private readonly log: Log
  private readonly site: LoggingSite
  private readonly latched = new Set<Tid>()

  constructor(options: Options, log: Log) {
    this.options = options
    this.log = log
    this.site = new LoggingSite(log, options)
  }

  *run(): Program {
    yield* this.site.recover()
    for (let i = 0; i < this.options.threads; i++) yield* Fork('worker', () => this.serve())
    for (const tid of this.site.branches.keys()) yield* Fork('timer', () => this.watch(tid, 0))
    for (;;) {
      const { datagram } = yield* ReceiveDatagram(Number.POSITIVE_INFINITY)
      if (!datagram) continue
      const {
        type,
        words: [tid = 0],
      } = datagram.content
      const by =
        logicalHostOf(datagram.from) === logicalHostOf(this.options.coordinator)
          ? DecidedBy.coordinator
          : DecidedBy.participant
      yield* this.exclusively(tid, this.apply(tid, type === 'GLOBAL_COMMIT', by))
    }
  }

  /** Keeps other threads away from a transaction while one waits for the disk. */
  private *exclusively(tid: Tid, step: Step): Step {
    while (this.latched.has(tid)) yield* Delay(LATCH_RETRY_NS)
    this.latched.add(tid)
    yield* step
    this.latched.delete(tid)
    yield* this.site.pool.startWriting()
  }

  private *serve(): Program {
    for (;;) {
      const { from, message: request } = yield* Receive()
      yield* this.exclusively(request.value, this.handle(from, request))
    }
  }

  private *handle(from: Pid, request: Message): Step {
    const { site, options } = this
    const { code, value: tid } = request
    const isNew = !site.branches.has(tid)
    if (QUORUM_REQUESTS.includes(code)) yield* Reply(message(yield* site.advance(tid, code)), from)
    // A plain read would queue for its lock, and only this thread could reply to it.
    else if (code === Request.readItem) yield* refuse(from)
    else yield* serveParticipant(site, options, from, request)
    if (isNew && site.branches.has(tid))
      yield* Fork('timer', () => this.watch(tid, options.timeoutNs))
  }

  private *apply(tid: Tid, commit: boolean, by: DecidedHow): Step {
    const { site, options } = this
    const branch = site.branches.get(tid)
    if (!commit) yield* site.abort(tid, by)
    else if (branch?.prepared) yield* site.commit(branch, by)
    if (
      by === DecidedBy.coordinator &&
      ackFor(options.variant, commit) !== 'none' &&
      !site.branches.has(tid)
    )
      yield* Fork('ack', () => this.acknowledge(tid, this.log.lastAppended))
  }

  private *acknowledge(tid: Tid, record: number): Program {
    const { options, log } = this
    if (record > log.lastDurable) yield* Delay(LAZY_WRITE_NS)
    if (yield* log.sync(record))
      yield* sendOneWay(options.self, options.coordinator, 'DECISION_ACK', tid, options.place)
  }

  private *abortUnprepared(tid: Tid): Step {
    if (this.site.branches.get(tid)?.prepared === false)
      yield* this.site.abort(tid, DecidedBy.itself, 'PREPARE has not come in time')
  }

  private *watch(tid: Tid, afterNs: number): Program {
    if (afterNs > 0) yield* Delay(afterNs)
    yield* this.exclusively(tid, this.abortUnprepared(tid))
    for (let round = 1; this.site.branches.has(tid); round++) {
      yield* this.inquire(tid)
      if (this.site.branches.has(tid)) yield* Delay(retryNs(round))
    }
  }

  private *inquire(tid: Tid): Step {
    const { options } = this
    yield* Emit('inquired', { recipient: options.coordinator }, branchOf(tid))
    yield* Because(...ASKS_COORDINATOR)
    const { message: reply } = yield* Send(options.coordinator, message(Request.inquire, tid))
    const branch = this.site.branches.get(tid)
    if (!branch) return
    if (reply && reply.code !== Request.undecided)
      return yield* this.exclusively(
        tid,
        this.apply(tid, reply.code === Request.committed, DecidedBy.coordinator),
      )
    if (!options.variant.threePhase || !options.asksPeers) return
    // Lower-numbered participants go first, so that usually only one takes over.
    yield* Delay(options.place * TAKEOVER_NS)
    if (!this.site.branches.has(tid)) return
    const commit = yield* terminateByQuorum(options, tid, branch.sites)
    if (commit === null) return
    yield* this.exclusively(tid, this.apply(tid, commit, DecidedBy.participant))
    for (const [place, peer] of options.participants.entries())
      if (peer !== options.self && hasSite(branch.sites, place))
        yield* sendOneWay(options.self, peer, commit ? 'GLOBAL_COMMIT' : 'GLOBAL_ABORT', tid, place)
  }
}
