/** A participant in two-phase commit. It forces PREPARED before voting YES, and from then on may not abort alone. */
import type { Message, Pid, Program, Step } from '../../../../kernel/api.ts'
import {
  Emit,
  JoinGroup,
  message,
  NO_PROCESS,
  Note,
  Reply,
  Result,
  Send,
} from '../../../../kernel/api.ts'
import { Log } from '../../../storage/model/log/log.ts'
import { DecidedBy } from '../../records.ts'
import { Request } from '../protocol.ts'
import type { Waiting } from './locks.ts'
import { refuse, replyWith, Site } from './site.ts'
import { branchOf, hasSite, recordInWords } from './transaction.ts'

export interface ParticipantOptions {
  /** Its index among the participants. */
  readonly place: number
  /** The local process that runs its timeouts. */
  readonly watcher: Pid
  /** NO_PROCESS for unicast. */
  readonly group: Pid
  readonly logBlocks: number
  readonly votesNo: boolean
  /** Turns the read-only optimisation off. */
  readonly readersPrepare?: boolean
  /** Mutants: voting before the force, and unlocking at the vote. */
  readonly vote: 'after-force' | 'before-force'
  readonly locks: 'until-decided' | 'until-voted'
}

/** Makes the watcher skip its timeout for a recovered transaction. */
export const ASK_AT_ONCE = 'now'
/** The source of a decision that the watcher delivers. */
export const LEARNED = { coordinator: 'coordinator', participant: 'participant' } as const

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

export function* runSite(site: Site, options: ParticipantOptions): Program {
  yield* site.recover()
  if (options.group !== NO_PROCESS) yield* JoinGroup(options.group)
  /** The watcher handles one transaction at a time. */
  let isWatching = false
  for (;;) {
    const open = [...site.branches.values()].find(({ isLeft }) => !isLeft)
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
  }
}

export function* serveParticipant(
  site: Site,
  options: ParticipantOptions,
  from: Pid,
  request: Message,
): Step {
  const { code, value: tid, text } = request
  const asked = { from, tid, text }
  // Only the sites named in a multicast reply to it.
  const isMine = from === options.watcher || hasSite(Number(text), options.place)
  if (code === Request.update) yield* site.operate(asked)
  else if (code === Request.readItem) yield* site.readItem(asked)
  else if (code === Request.doYouKnow) yield* answerPeer(site, asked)
  else if (code === Request.stillOpen) yield* onTimeout(site, asked)
  else if (code === Request.giveUpWaiting) {
    yield* site.abort(tid, DecidedBy.impatience)
    yield* Reply(message(Result.ok), from)
  } else if (code === Request.prepare) {
    if (isMine) yield* vote(site, options, asked)
  } else if (code === Request.commitNow) {
    if (isMine) yield* commit(site, asked)
  } else if (code === Request.abortNow) {
    if (isMine) yield* abort(site, asked)
  } else yield* refuse(from)
}

/** Phase 1. A repeated PREPARE gets the same vote. */
function* vote(site: Site, options: ParticipantOptions, { from, tid, text }: Waiting): Step {
  const branch = site.branches.get(tid)
  const outcome = site.outcomes.get(tid)
  if (branch?.prepared || outcome === 'committed') return yield* replyWith(from, 'yes')
  const what = branchOf(tid)
  if (!branch) {
    // Aborted on a timeout, or lost in a crash.
    yield* Emit('voted', { vote: 'no' }, what)
    return yield* replyWith(from, 'no')
  }
  if (options.votesNo) return yield* voteNo(site, from, tid)
  if (branch.writes.size === 0 && !options.readersPrepare) {
    yield* Emit('voted', { vote: 'readOnly' }, what)
    yield* site.leave(branch)
    return yield* replyWith(from, 'readOnly')
  }
  if (options.vote === 'before-force') {
    yield* Emit('voted', { vote: 'yes' }, what)
    yield* replyWith(from, 'yes')
  }
  if (!(yield* site.prepare(branch, Number(text)))) return yield* voteNo(site, from, tid)
  if (options.locks === 'until-voted') yield* site.free(tid)
  if (options.vote === 'before-force') return
  yield* Emit('voted', { vote: 'yes' }, what)
  yield* replyWith(from, 'yes')
}

function* voteNo(site: Site, from: Pid, tid: number): Step {
  yield* Emit('voted', { vote: 'no' }, branchOf(tid))
  yield* site.abort(tid, DecidedBy.itself)
  yield* replyWith(from, 'no')
}

/** Phase 2. The reply is the acknowledgement. */
function* commit(site: Site, { from, tid, text }: Waiting): Step {
  const branch = site.branches.get(tid)
  const by = text === LEARNED.participant ? DecidedBy.participant : DecidedBy.coordinator
  if (branch?.prepared) yield* site.commit(branch, by)
  yield* replyOutcome(site, from, tid)
}

function* abort(site: Site, { from, tid, text }: Waiting): Step {
  const by = text === LEARNED.participant ? DecidedBy.participant : DecidedBy.coordinator
  yield* site.abort(tid, by)
  yield* replyOutcome(site, from, tid)
}

function* replyOutcome(site: Site, from: Pid, tid: number): Step {
  yield* replyWith(from, site.outcomes.get(tid) ?? 'undecided')
}

/** Cooperative termination. A site that has not voted aborts, which decides the transaction. */
function* answerPeer(site: Site, { from, tid }: Waiting): Step {
  const branch = site.branches.get(tid)
  if (branch && !branch.prepared && branch.writes.size > 0) yield* site.abort(tid, DecidedBy.itself)
  yield* replyOutcome(site, from, tid)
}

/** The timeout: aborts the transaction unless it is prepared. */
function* onTimeout(site: Site, { from, tid }: Waiting): Step {
  const branch = site.branches.get(tid)
  if (branch?.prepared) return yield* replyWith(from, 'undecided', String(branch.sites))
  yield* site.abort(tid, DecidedBy.itself)
  yield* replyWith(from, site.outcomes.get(tid) ?? 'no')
}
