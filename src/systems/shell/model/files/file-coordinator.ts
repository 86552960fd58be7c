/** A workstation's coordinator. It also dates commits, holds the fences, and can recover from a damaged log. */
import type { Pid, Program, Received, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  GetTime,
  message,
  Note,
  NS_PER_MS,
  Reply,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { RepairableLog } from '../../../storage/model/log/repairable-log.ts'
import { type Answers, askAll } from '../../../transactions/model/commitment/ask-all.ts'
import {
  Coordinator,
  type CoordinatorOptions,
} from '../../../transactions/model/commitment/coordinator.ts'
import {
  recordDecision,
  recordInWords,
  type Sites,
  type Tid,
  traceState,
  withSite,
} from '../../../transactions/model/commitment/transaction.ts'
import { DecidedBy } from '../../../transactions/records.ts'
import { Request } from '../protocol.ts'
import { replyError } from '../rpc.ts'
import { Fences, UNKNOWN_EFFECT } from './fences.ts'

interface Options extends CoordinatorOptions {
  /** Mutant: without this it presumes abort although its log has lost records. */
  readonly heedsDamage: boolean
}

interface Client {
  readonly program: string
  readonly status: number
}

const NO_CLIENT: Client = { program: '', status: 0 }

class FileCoordinator extends Coordinator {
  declare readonly options: Options
  declare readonly log: RepairableLog
  private readonly fences: Fences
  private readonly clients = new Map<Pid, Client>()
  /** Of the request being served. */
  private client = NO_CLIENT
  /** Some server may have prepared these and none has logged an abort, so `presume` could still commit them. */
  private readonly unconfirmed = new Set<Tid>()

  constructor(options: Options, log: RepairableLog, startMs: number) {
    super(options, log)
    this.fences = new Fences(startMs)
  }

  protected override *receive(): Step<Received> {
    for (;;) {
      const request = yield* super.receive()
      if (yield* this.fences.serve(request)) continue
      const { from } = request
      const { code, value, text } = request.message
      if (code === Request.begin) this.clients.set(from, { program: text, status: value })
      this.client = this.clients.get(from) ?? NO_CLIENT
      const isFenced = this.fences.excludes(this.client.program)
      this.whyAbortAsked = isFenced
        ? 'the program has been fenced'
        : 'the file servers have not accepted the change'
      if (code === Request.confirmAbort)
        yield* Reply(message(this.isAborted(value) ? Request.aborted : Request.undecided), from)
      else if (code === Request.commit && isFenced)
        return { from, message: message(Request.abortNow, value, text) }
      else if (code !== Request.begin) return request
      else if (isFenced) yield* replyError(request, 'fenced')
      else if (yield* this.log.isWritable()) return request
      else yield* replyError(request, 'io')
    }
  }

  private isAborted(tid: Tid): boolean {
    return this.outcomes.get(tid)?.commit === false && !this.unconfirmed.has(tid)
  }

  /** All locks are held by now, so this time orders the transaction among the others. Its files are dated with it. */
  override *collectVotes(tid: Tid, sites: Sites): Step<Answers> {
    const nowMs = Math.floor((yield* GetTime()) / NS_PER_MS)
    const prepare = message(Request.prepare, tid, `${sites} ${nowMs}`)
    const votes = yield* askAll(this.options, prepare, sites, [Request.yes])
    // A vote to abort is in no log, and a server that has lost its disk no longer objects.
    if (votes.refused !== sites) this.unconfirmed.add(tid)
    return votes
  }

  override *announce(tid: Tid, isCommit: boolean, sites: Sites): Step {
    const { program, status } = this.client
    yield* super.announce(tid, isCommit, sites)
    if (isCommit) this.fences.record(program, status)
    else if (this.unconfirmed.has(tid)) this.fences.record(program, UNKNOWN_EFFECT)
  }

  override *acknowledge(tid: Tid, sites: Sites): Step {
    if (sites !== 0) this.unconfirmed.delete(tid)
    yield* super.acknowledge(tid, sites)
  }

  /** If the COMMIT record may have been lost, the servers' logs decide: it commits if all of them had prepared. */
  override *presume(tid: Tid): Step<number> {
    if (tid > this.log.lostBeforeMs || !this.options.heedsDamage) return yield* super.presume(tid)
    let sites: Sites = 0
    let prepared: Sites = 0
    let unprepared: Sites = 0
    for (const [place, server] of this.options.participants.entries()) {
      const { message: state } = yield* Send(server, message(Request.branchState, tid))
      if (state?.code === Request.committed) return yield* this.recommit(tid)
      // An abort counts only among the participants: another server may have staged the change without being one.
      if (state?.code === Request.no || state?.code === Request.aborted)
        unprepared = withSite(unprepared, place)
      // A server whose own log may have lost the PREPARED record answers `undecided`, and does not object.
      else if (state) prepared = withSite(prepared, place)
      sites |= state?.value ?? 0
    }
    if (sites & unprepared) return yield* super.presume(tid)
    return sites === 0 || sites & ~prepared ? Request.undecided : yield* this.recommit(tid)
  }

  /** Needs no record, since the servers' logs would give the same answer again. */
  private *recommit(tid: Tid): Step<number> {
    this.outcomes.set(tid, { commit: true, unacknowledged: 0 })
    yield* recordDecision(tid, true, DecidedBy.participant)
    yield* Because(
      'commits after all',
      'a damaged block of its log may have held COMMIT, and no participant has aborted',
    )
    yield* traceState(tid, 'committed', false)
    return Request.committed
  }
}

export function* fileCoordinator(options: Options): Program {
  const startMs = Math.floor((yield* GetTime()) / NS_PER_MS)
  const log = yield* RepairableLog.salvage(recordInWords, options.logBlocks)
  if (!log) return yield* Note('There is no disk for the log.')
  yield* log.repair()
  const server = new FileCoordinator(options, log, startMs)
  yield* server.recover()
  yield* server.serve()
}
