/**
 * A participant in two-phase commit; coordinator.ts shows the whole exchange.
 *
 * Until it votes, a participant may abort alone. YES gives up that right: the participant first forces its
 * writes to the log, and is then in doubt, holding its locks, until it learns the decision. Every message may arrive
 * twice, and gets the same reply. Timeouts and DECISION? messages are in watcher.ts, the log and the locks in site.ts.
 */
import type { Message, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  GetTime,
  JoinGroup,
  message,
  NO_PROCESS,
  Note,
  Reply,
  Result,
  Send,
  SharedMemory,
} from '../../../../simulation/kernel/api.ts'
import { Log } from '../../../storage/model/log/log.ts'
import { DecidedBy } from '../../records.ts'
import { Request } from '../protocol.ts'
import type { Waiting } from './locks.ts'
import { type Branch, refuse, Site } from './site.ts'
import {
  countsIn,
  type DecidedHow,
  hasSite,
  recordInWords,
  sitesIn,
  traceVote,
} from './transaction.ts'

/** Phase 1. */
function* onPrepare(site: Site, request: Waiting, options: ParticipantOptions): Step {
  const { from, tid } = request
  const branch = site.branches.get(tid)
  const hasVoted = branch?.prepared || site.outcomes.get(tid) === 'committed'
  if (hasVoted) yield* Reply(message(Request.yes), from)
  else if (!branch)
    yield* voteAbort(
      site,
      request,
      site.outcomes.has(tid)
        ? 'it has aborted already'
        : 'it has no record of the transaction’s update',
    )
  else if (branch.operations < (countsIn(request.text)[options.place] ?? 0))
    yield* voteAbort(site, request, 'it has lost some of the transaction’s operations')
  else if (options.votesNo) yield* voteAbort(site, request)
  else if (branch.writes.size === 0 && !options.readersPrepare)
    yield* voteReadOnly(site, branch, request)
  else yield* (options.voteCommit ?? voteCommit)(site, branch, request)
}

function* voteCommit(site: Site, branch: Branch, request: Waiting): Step {
  const isOnDisk = yield* site.prepare(branch, sitesIn(request.text)) // IN DOUBT FROM HERE ON
  if (!isOnDisk) return yield* voteAbort(site, request, 'it cannot write PREPARED to its log')
  yield* traceVote(request.tid, 'yes')
  yield* Reply(message(Request.yes), request.from)
}

export function* voteAbort(
  site: Site,
  { from, tid }: Waiting,
  reason = 'it cannot commit its part',
): Step {
  yield* traceVote(tid, 'no')
  yield* Because('votes NO', reason)
  if (site.branches.has(tid)) yield* site.abort(tid, DecidedBy.itself)
  yield* Reply(message(Request.no), from)
}

/** A reader has nothing to commit, so it releases its locks and skips phase 2. */
function* voteReadOnly(site: Site, branch: Branch, { from, tid }: Waiting): Step {
  yield* traceVote(tid, 'readOnly')
  yield* Because('votes READ-ONLY', 'it has changed nothing')
  yield* site.leave(branch)
  yield* Reply(message(Request.readOnly), from)
}

/** Phase 2. */
function* onCommit(site: Site, request: Waiting): Step {
  const branch = site.branches.get(request.tid)
  if (branch?.prepared) yield* site.commit(branch, sourceOf(request))
  yield* replyOutcome(site, request) // ACK
}

function* onAbort(site: Site, request: Waiting): Step {
  yield* site.abort(request.tid, sourceOf(request))
  yield* replyOutcome(site, request) // ACK
}

/** Before its vote a participant aborts on a timeout. In doubt it can only ask, which its watcher does. */
function* onTimeout(site: Site, { from, tid }: Waiting): Step {
  const branch = site.branches.get(tid)
  if (branch?.prepared)
    return void (yield* Reply(message(Request.undecided, 0, String(branch.sites)), from))
  yield* site.abort(tid, DecidedBy.itself, 'PREPARE has not come in time')
  yield* Reply(message(Request[site.outcomes.get(tid) ?? 'no']), from)
}

/** Cooperative termination: another participant is in doubt. A site that has not voted aborts, which decides. */
function* onDecisionRequest(site: Site, request: Waiting): Step {
  const branch = site.branches.get(request.tid)
  if (branch && !branch.prepared && branch.writes.size > 0)
    yield* site.abort(
      request.tid,
      DecidedBy.itself,
      'a participant in doubt has asked it for the outcome',
    )
  yield* replyOutcome(site, request)
}

// The protocol ends here. The rest is the participant's server loop.

/** While the watcher asks about an in-doubt transaction, its rounds serve as the timer of the others. */
function* expireOthers(site: Site, watched: number, { idleRounds }: ParticipantOptions): Step {
  if (!idleRounds || !site.branches.get(watched)?.prepared) return
  for (const branch of [...site.branches.values()].filter(({ prepared }) => !prepared)) {
    branch.idleRounds = (branch.idleRounds ?? 0) + 1
    if (branch.idleRounds >= idleRounds)
      yield* site.abort(branch.tid, DecidedBy.itself, 'PREPARE has not come in time')
  }
}

function* replyOutcome(site: Site, { from, tid }: Waiting): Step {
  yield* Reply(message(Request[site.outcomes.get(tid) ?? 'undecided']), from)
}

/** Makes the watcher skip its timeout for a recovered transaction. */
export const ASK_AT_ONCE = 'now'
/** The source of a decision that the watcher delivers. */
export const LEARNED = { coordinator: 'coordinator', participant: 'participant' } as const

const sourceOf = ({ text }: Waiting): DecidedHow =>
  text === LEARNED.participant ? DecidedBy.participant : DecidedBy.coordinator

export interface ParticipantOptions {
  /** Its index among the participants. */
  readonly place: number
  /** The local process that runs its timeouts. */
  readonly watcher: Pid
  /** NO_PROCESS for unicast. */
  readonly group: Pid
  readonly logBlocks: number
  readonly votesNo: boolean
  /** The limit of a branch's `idleRounds`, if any. */
  readonly idleRounds?: number
  /** Turns the read-only optimisation off. */
  readonly readersPrepare?: boolean
  /** Replaces that step of the protocol. */
  readonly voteCommit?: typeof voteCommit
}

/** What a participant stores, and how its log records are shown. */
export interface SiteKind {
  readonly create: (log: Log) => Site
  readonly describe: typeof recordInWords
}
const ITEMS: SiteKind = { create: (log) => new Site(log), describe: recordInWords }

export function* participant(options: ParticipantOptions, kind: SiteKind = ITEMS): Program {
  const log = yield* Log.open(kind.describe, { firstBlock: 0, blocks: options.logBlocks })
  if (!log) return yield* Note('There is no disk for the log.')
  yield* runSite(kind.create(log), options)
}

/** A site's oldest open transaction, and since when it has been the oldest. */
export const oldestBranch = (): { tid?: number; sinceNs?: number } => ({})

export function* runSite(site: Site, options: ParticipantOptions): Program {
  yield* site.recover()
  if (options.group !== NO_PROCESS) yield* JoinGroup(options.group)
  /** The watcher handles one transaction at a time. */
  let isWatching = false
  const oldest = yield* SharedMemory(oldestBranch)
  for (;;) {
    const open = [...site.branches.values()].find(({ isLeft }) => !isLeft)
    if (open && open.tid !== oldest.tid)
      Object.assign(oldest, { tid: open.tid, sinceNs: yield* GetTime() })
    if (open && !isWatching) {
      isWatching = true
      const when = open.recovered ? ASK_AT_ONCE : ''
      yield* Send(options.watcher, message(Request.watch, open.tid, when))
    }
    const received = yield* site.receive()
    if (!received) continue
    const { from, message: request } = received
    if (request.code === Request.settled) {
      isWatching = false
      // If it is still open, the watcher has reached its retry limit.
      const left = site.branches.get(request.value)
      if (left) left.isLeft = true
      yield* Reply(message(Result.ok), from)
    } else yield* serveParticipant(site, options, from, request)
    yield* site.abortBlocked()
  }
}

const MULTICAST: readonly number[] = [Request.prepare, Request.commitNow, Request.abortNow]

export function* serveParticipant(
  site: Site,
  options: ParticipantOptions,
  from: Pid,
  { code, value: tid, text }: Message,
): Step {
  // Only the sites that a multicast names reply to it.
  const isNamed = from === options.watcher || hasSite(sitesIn(text), options.place)
  if (MULTICAST.includes(code) && !isNamed) return
  const request = { from, tid, text }
  if (code === Request.stillOpen) yield* expireOthers(site, tid, options)
  if (code === Request.prepare) yield* onPrepare(site, request, options)
  else if (code === Request.commitNow) yield* onCommit(site, request)
  else if (code === Request.abortNow) yield* onAbort(site, request)
  else if (code === Request.stillOpen) yield* onTimeout(site, request)
  else if (code === Request.doYouKnow) yield* onDecisionRequest(site, request)
  else if (code === Request.update) yield* site.operate(request)
  else if (code === Request.readItem) yield* site.readItem(request)
  else if (code === Request.giveUpWaiting) {
    yield* site.abort(tid, DecidedBy.impatience)
    yield* Reply(message(Result.ok), from)
  } else yield* refuse(from)
}
