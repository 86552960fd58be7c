/**
 * QuickSilver's transaction manager, one on each node. For a transaction it knows only its local servers, its superior
 * and its subordinates, and passes the commit protocol down that tree.
 */

import type { Message, Pid, Program, Reason, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  Emit,
  Fork,
  Join,
  machineOf,
  message,
  Note,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { Log } from '../../../storage/model/log/log.ts'
import { type ClientOutcome, CommitRecord, DecidedBy, Participation } from '../../records.ts'

import {
  branchOf,
  type DecidedHow,
  type IdSpace,
  recordDecision,
  recordInWords,
  type Tid,
  TidSource,
  traceRecovered,
  traceState,
  traceVote,
  write,
} from '../commitment/transaction.ts'
import { Request } from '../protocol.ts'

export interface RecoveryOptions extends IdSpace {
  readonly cleansUp: boolean
  readonly probeNs: number
  readonly migrates: boolean
  /** Mutant: one-phase servers are asked to vote. */
  readonly asksEveryone: boolean
}

type Ending = keyof typeof ClientOutcome

const ACTS = { committed: 'commits', aborted: 'aborts and cleans up', unknown: 'cleans up' }

class Membership {
  readonly tid: Tid
  /** The superior manager, or at the root the owner. Only it may ask for a commit. */
  readonly parent: Pid
  /** A volatile vote leaves the node active: it promises nothing, so it may still clean up alone. */
  state: 'active' | 'busy' | 'prepared' = 'active'
  whyNoCommit: Reason = 'it cannot write its log'
  /** Each server's Participation. */
  readonly servers = new Map<Pid, number>()
  readonly subordinates = new Map<Pid, { readonly requests: number; readonly votes: boolean }>()

  constructor(tid: Tid, parent: Pid) {
    this.tid = tid
    this.parent = parent
  }

  serversOf(participation: number): Pid[] {
    return [...this.servers.keys()].filter((server) => this.servers.get(server) === participation)
  }

  veto(reason: Reason): false {
    this.whyNoCommit = reason
    return false
  }

  get voters(): Pid[] {
    return [...this.subordinates].filter(([, { votes }]) => votes).map(([manager]) => manager)
  }

  get isRecoverable(): boolean {
    return this.voters.length + this.serversOf(Participation.twoPhase).length > 0
  }
}

/** A manager must answer probes and joins while it waits for a subordinate. */
const WORKERS = 3

export function* recoveryManager(options: RecoveryOptions): Program {
  const log = yield* Log.open(recordInWords)
  if (!log) return yield* Note('There is no disk for the log.')
  yield* log.share(0)
  const manager = new Manager(options, log)
  yield* manager.recover()
  for (let i = 1; i < WORKERS; i++) yield* Fork('worker', () => manager.serve())
  yield* manager.serve()
}

class Manager {
  private readonly options: RecoveryOptions
  private readonly log: Log
  private readonly ids = new TidSource()
  private readonly open = new Map<Tid, Membership>()
  private readonly outcomes = new Map<Tid, Ending>()

  constructor(options: RecoveryOptions, log: Log) {
    this.options = options
    this.log = log
  }

  *recover(): Step {
    for (const [tid, { type, text }] of new Map(
      this.log.found.map((record) => [record.transaction, record]),
    )) {
      if (type !== CommitRecord.prepared && type !== CommitRecord.commit) continue
      const [parent, servers, voters]: [Pid, Pid[], Pid[]] = JSON.parse(text)
      const member = new Membership(tid, parent)
      for (const server of servers) member.servers.set(server, Participation.twoPhase)
      for (const voter of voters) member.subordinates.set(voter, { requests: 0, votes: true })
      member.state = 'prepared'
      const state = type === CommitRecord.commit ? 'committed' : 'prepared'
      if (state === 'committed') this.outcomes.set(tid, state)
      else this.open.set(tid, member)
      yield* traceRecovered(tid, state)
      yield* Fork('recovery', () => this.restore(member))
    }
  }

  private *restore(member: Membership): Program {
    if (!this.open.has(member.tid))
      return yield* this.notifyServers(
        member,
        Participation.twoPhase,
        this.outcomes.get(member.tid) ?? 'unknown',
      )
    for (const server of member.servers.keys())
      yield* Send(server, message(Request.restoreUpdate, member.tid))
    yield* this.probeSuperior(member)
  }

  *serve(): Program {
    for (;;) {
      const { from, message: request } = yield* Receive()
      const reply =
        request.code === Request.begin
          ? message(Result.ok, yield* this.begin(from))
          : message(yield* this.handle(from, request))
      yield* Reply(reply, from)
    }
  }

  private *begin(owner: Pid): Step<Tid> {
    const member = new Membership(yield* this.ids.next(this.options), owner)
    this.open.set(member.tid, member)
    yield* traceState(member.tid, 'active', false)
    if (this.options.cleansUp) yield* Fork('monitor', () => this.watchOwner(member))
    return member.tid
  }

  private *handle(from: Pid, { code, value: tid, text }: Message): Step<number> {
    const [first = 0, second = 0] = text.split(' ').map(Number)
    if (code === Request.joinTransaction)
      return yield* this.join(tid, from, first as Pid, second as Participation)
    const member = this.open.get(tid)
    if (member?.state === 'prepared' && code === Request.prepare) return Request.yes
    if (member && member.state !== 'busy' && code === Request.endTransaction)
      yield* this.obey(member, text as Ending)
    if (member?.state !== 'active') return this.stateOf(tid)
    if (code === Request.addSubordinate) {
      const { requests = 0, votes = false } = member.subordinates.get(first as Pid) ?? {}
      member.subordinates.set(first as Pid, {
        requests: requests + 1,
        votes: votes || second === Participation.twoPhase,
      })
      return Result.ok
    }
    if (code === Request.prepare) return yield* this.prepare(member, first)
    if (code === Request.commit && from !== member.parent) return Result.refused
    if (code === Request.commit && this.options.migrates) yield* this.migrate(member)
    else if (code === Request.commit) yield* this.coordinate(member, member.servers.size)
    else if (code === Request.coordinate) yield* this.coordinate(member, first)
    else if (code === Request.abortNow)
      yield* this.end(member, 'aborted', DecidedBy.itself, 'its program cannot get every resource')
    return code === Request.commit && this.outcomes.get(tid) === 'unknown'
      ? Request.undecided
      : this.stateOf(tid)
  }

  /** Presumed abort. */
  private stateOf(tid: Tid): number {
    if (this.open.has(tid)) return Request.undecided
    return this.outcomes.get(tid) === 'committed' ? Request.committed : Request.aborted
  }

  private *join(tid: Tid, server: Pid, superior: Pid, participation: Participation): Step<number> {
    const member = this.open.get(tid) ?? new Membership(tid, superior)
    if (this.outcomes.has(tid) || member.state !== 'active') return Result.refused
    if (!this.open.has(tid)) {
      this.open.set(tid, member)
      yield* traceState(tid, 'active', false)
      yield* Emit('superiorIs', { superior }, branchOf(tid))
      if (this.options.cleansUp) yield* Fork('monitor', () => this.probeSuperior(member))
    }
    member.servers.set(server, participation)
    yield* Emit('serverJoined', { server, participation }, branchOf(tid))
    return Result.ok
  }

  private *watchOwner(member: Membership): Program {
    yield* Join(member.parent)
    if (member.state === 'active')
      yield* this.abandon(member, 'the program that owns the transaction has ended')
  }

  private *probeSuperior(member: Membership): Program {
    const { tid, parent } = member
    for (;;) {
      yield* Delay(this.options.probeNs)
      if (!this.open.has(tid)) return
      const { message: reply } = yield* Send(parent, message(Request.inquire, tid))
      if (member.state === 'busy' || reply?.code === Request.undecided) continue
      if (reply?.code === Request.committed) yield* this.obey(member, 'committed')
      else if (member.state === 'active')
        yield* this.abandon(member, this.whyOrphaned(parent, reply))
      // A prepared node must not take silence for an abort.
      else if (reply) yield* this.obey(member, 'aborted')
    }
  }

  private whyOrphaned(superior: Pid, reply: Message | null): Reason {
    const finding = reply
      ? 'no longer has the transaction open'
      : `does not answer the probe that it sends every ${this.options.probeNs / 1e9} s`
    return `its coordinator ${machineOf(superior)} ${finding}`
  }

  private *abandon(member: Membership, reason: Reason): Step {
    yield* Emit('ownerLost', {}, branchOf(member.tid))
    yield* this.end(member, 'aborted', DecidedBy.itself, reason)
  }

  /** `requests` is how many servers the superior has called here; fewer means that a crash lost some. */
  private *collectVotes(member: Membership, requests: number): Step<boolean> {
    const { tid } = member
    member.state = 'busy'
    if (member.servers.size < requests) return member.veto('a crash has erased part of its work')
    const servers = this.options.asksEveryone
      ? [...member.servers.keys()]
      : member.serversOf(Participation.twoPhase)
    yield* this.notifyServers(member, Participation.immediate, 'unknown')
    for (const server of servers) {
      const { message: vote } = yield* Send(server, message(Request.prepare, tid))
      if (vote?.code !== Request.yes)
        return member.veto('one of its recoverable servers has not voted YES')
      // The servers share the node's log, so one force covers them all.
      yield* write(this.log, 'append', CommitRecord.update, tid, String(server))
    }
    for (const voter of member.voters)
      if ((yield* this.call(member, voter, Request.prepare)) !== Request.yes)
        return member.veto(`no YES has come from ${machineOf(voter)}, whose state is recoverable`)
    return yield* this.collectVolatileVotes(member)
  }

  /** Managers always run both phases, even for a subtree of one-phase servers. */
  private *collectVolatileVotes(member: Membership): Step<boolean> {
    for (const [manager, { votes }] of member.subordinates)
      if (!votes && (yield* this.call(member, manager, Request.prepare)) !== Request.volatile)
        return member.veto(`no vote to commit has come from ${machineOf(manager)}`)
    return true
  }

  private *force(member: Membership, type: CommitRecord): Step<boolean> {
    const text = JSON.stringify([
      member.parent,
      member.serversOf(Participation.twoPhase),
      member.voters,
    ])
    return yield* write(this.log, 'force', type, member.tid, text)
  }

  private *prepare(member: Membership, requests: number): Step<number> {
    const isReady = yield* this.collectVotes(member, requests)
    if (isReady && !member.isRecoverable) {
      member.state = 'active'
      yield* Because('votes VOLATILE', 'it needs the outcome but has nothing to log')
      return Request.volatile
    }
    const agrees = isReady && (yield* this.force(member, CommitRecord.prepared))
    yield* traceVote(member.tid, agrees ? 'yes' : 'no')
    if (!agrees) {
      yield* this.end(member, 'aborted', DecidedBy.itself, member.whyNoCommit)
      return Request.no
    }
    member.state = 'prepared'
    yield* traceState(member.tid, 'prepared', true)
    return Request.yes
  }

  private *coordinate(member: Membership, requests: number): Step {
    yield* Emit('commitBegun', { participants: member.subordinates.size }, branchOf(member.tid))
    const commits =
      (yield* this.collectVotes(member, requests)) &&
      (!member.isRecoverable || (yield* this.force(member, CommitRecord.commit)))
    const whyCommit = member.isRecoverable
      ? 'every server with recoverable state has voted YES'
      : 'no node has refused'
    yield* this.end(
      member,
      commits ? 'committed' : 'aborted',
      DecidedBy.votes,
      commits ? whyCommit : member.whyNoCommit,
    )
  }

  /** Hands the commit to the one subordinate whose subtree has all the recoverable state. */
  private *migrate(member: Membership): Step {
    const [heir, ...others] = member.voters
    if (heir === undefined || others.length + member.serversOf(Participation.twoPhase).length > 0)
      return yield* this.coordinate(member, member.servers.size)
    member.state = 'busy'
    if (!(yield* this.collectVolatileVotes(member)))
      return yield* this.end(member, 'aborted', DecidedBy.itself, member.whyNoCommit)
    const code = yield* this.call(member, heir, Request.coordinate)
    member.subordinates.delete(heir)
    const ending =
      code === Request.committed ? 'committed' : code === Request.aborted ? 'aborted' : 'unknown'
    yield* this.end(
      member,
      ending,
      DecidedBy.coordinator,
      'it has handed the decision to its subordinate',
    )
  }

  private *obey(member: Membership, ending: Ending): Step {
    const mustLog = member.state === 'prepared' && ending === 'committed'
    member.state = 'busy'
    if (mustLog && !(yield* this.force(member, CommitRecord.commit))) member.state = 'prepared'
    else
      yield* this.end(
        member,
        ending,
        DecidedBy.coordinator,
        `its coordinator has ${ending === 'unknown' ? 'ended' : ending} the transaction`,
      )
  }

  private *end(member: Membership, ending: Ending, by: DecidedHow, reason: Reason): Step {
    const { tid, voters, isRecoverable } = member
    member.state = 'busy'
    this.open.delete(tid)
    this.outcomes.set(tid, ending)
    // Volatile state is released either way, so only a node with recoverable state decides anything.
    if (isRecoverable) yield* recordDecision(tid, ending === 'committed', by)
    yield* traceState(
      tid,
      ending === 'unknown' ? 'none' : ending,
      isRecoverable && ending === 'committed',
    )
    yield* Because(ACTS[ending], reason)
    for (const participation of [
      Participation.immediate,
      Participation.twoPhase,
      Participation.standard,
    ])
      yield* this.notifyServers(member, participation, ending)
    for (const subordinate of new Set([...voters, ...member.subordinates.keys()]))
      yield* this.call(member, subordinate, Request.endTransaction, ending)
    yield* this.notifyServers(member, Participation.delayed, ending)
  }

  private *notifyServers(member: Membership, participation: number, ending: Ending): Step {
    for (const server of member.serversOf(participation)) {
      member.servers.delete(server)
      yield* Send(server, message(Request.endTransaction, member.tid, ending))
    }
  }

  private *call(
    member: Membership,
    to: Pid,
    code: number,
    text = String(member.subordinates.get(to)?.requests),
  ): Step<number | undefined> {
    yield* Emit('managerCalled', { subordinate: to, transaction: member.tid })
    return (yield* Send(to, message(code, member.tid, text))).message?.code
  }
}
