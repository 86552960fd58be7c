/** Runs a participant's timeouts and inquiries, so that the participant never blocks on another machine. */

import type {
  Arguments,
  Pid,
  ProcessLookup,
  Program,
  Step,
} from '../../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  Emit,
  fromMs,
  GetTime,
  message,
  Receive,
  Reply,
  Result,
  Send,
  SharedMemory,
} from '../../../../simulation/kernel/api.ts'
import { Request } from '../protocol.ts'
import { ASK_AT_ONCE, LEARNED, oldestBranch } from './participant.ts'
import { branchOf, hasSite, type Tid } from './transaction.ts'

export const WATCHER_ARGS = {
  inquires: arg.flag('off is a mutant: it never asks for the decision', 'on'),
  policy: arg.oneOf(
    ['patient', 'cooperative', 'impatient'],
    'asks the coordinator, asks the other participants too, or aborts by itself',
    'patient',
  ),
  patienceMs: arg.number(
    'timeout before the first inquiry, multiplied by participants + 1, ms',
    100,
  ),
  impatienceMs: arg.number('timeout for a unilateral abort, ms', 1000),
  againMs: arg.number('initial interval between inquiries, ms', 400),
  rounds: arg.number('most rounds of inquiries; it also stops after an hour', 200),
}

interface WatcherOptions
  extends Omit<Arguments<typeof WATCHER_ARGS>, 'patienceMs' | keyof ProcessLookup> {
  readonly inquiryTimeoutNs: number
  readonly staggerMs?: number
  readonly participant: Pid
  readonly coordinator: Pid
  readonly participants: readonly Pid[]
}

/** After this many rounds the interval grows, so that a long outage costs few messages. */
const STEADY_ROUNDS = 25
const BACKOFF_DIVISOR = 4
/** Ends a run whose coordinator never returns. */
const WAIT_MAX_NS = 3600e9

export const ASKS_COORDINATOR = [
  'asks for the decision',
  'after voting YES it may not decide alone',
] as const

/** Several coordinators divide the transaction ids among them. */
export function* watcher(options: WatcherOptions, coordinators: readonly Pid[]): Program {
  for (;;) {
    const { from, message: request } = yield* Receive()
    yield* Reply(message(Result.ok), from)
    const coordinator = coordinators[request.value % coordinators.length] ?? options.coordinator
    yield* follow({ ...options, coordinator }, request.value, request.text === ASK_AT_ONCE)
    yield* Send(options.participant, message(Request.settled, request.value))
  }
}

/** Staggered timeouts must keep their order, so they include any time that the watcher has slept on for a finished transaction. */
function* timeLeft({ inquiryTimeoutNs, staggerMs }: WatcherOptions): Step<number> {
  if (!staggerMs) return inquiryTimeoutNs
  const { sinceNs = 0 } = yield* SharedMemory(oldestBranch)
  return Math.max(0, sinceNs + inquiryTimeoutNs - (yield* GetTime()))
}

/** Returns when the transaction ends or the retry limit is reached. */
function* follow(options: WatcherOptions, tid: Tid, atOnce: boolean): Step {
  const { participant, policy } = options
  const abortsAlone = policy === 'impatient'
  if (abortsAlone || !atOnce)
    yield* Delay(abortsAlone ? fromMs(options.impatienceMs) : yield* timeLeft(options))
  if (!options.inquires) return
  const sinceNs = yield* GetTime()
  for (let round = 1; round <= options.rounds; round++) {
    const open = yield* Send(participant, message(Request.stillOpen, tid))
    if (open.message?.code !== Request.undecided) return
    if (abortsAlone) {
      yield* Send(participant, message(Request.giveUpWaiting, tid))
      return
    }
    if (yield* askCoordinator(options, tid)) return
    if (policy === 'cooperative' && (yield* askOthers(options, tid, Number(open.message.text))))
      return
    const waitedNs = (yield* GetTime()) - sinceNs
    if (waitedNs > WAIT_MAX_NS) break
    const backoffNs = round > STEADY_ROUNDS ? Math.round(waitedNs / BACKOFF_DIVISOR) : 0
    yield* Delay(Math.max(fromMs(options.againMs), backoffNs))
  }
  yield* Emit('inquiriesStopped', {}, branchOf(tid))
}

function* askCoordinator({ coordinator, participant, participants }: WatcherOptions, tid: Tid) {
  const outcome = yield* ask(coordinator, Request.inquire, tid)
  if (outcome === undefined) return false
  const done = yield* Send(participant, message(outcome, tid, LEARNED.coordinator))
  if (done.message?.code === Request.committed) {
    const place = String(participants.indexOf(participant))
    yield* Send(coordinator, message(Request.acknowledge, tid, place))
  }
  return true
}

/** Cooperative termination. */
function* askOthers({ participant, participants }: WatcherOptions, tid: Tid, sites: number) {
  for (const [place, other] of participants.entries()) {
    if (other === participant || !hasSite(sites, place)) continue
    const outcome = yield* ask(other, Request.doYouKnow, tid)
    if (outcome === undefined) continue
    yield* Send(participant, message(outcome, tid, LEARNED.participant))
    return true
  }
  return false
}

/** The decision as a request code; undefined if the other site is silent or in doubt. */
function* ask(recipient: Pid, code: number, tid: Tid): Step<number | undefined> {
  yield* Emit('inquired', { recipient }, branchOf(tid))
  yield* code === Request.inquire
    ? Because(...ASKS_COORDINATOR)
    : Because('asks the other participants', 'it gets no decision from the coordinator')
  const { message: reply } = yield* Send(recipient, message(code, tid))
  if (reply?.code === Request.committed) return Request.commitNow
  return reply?.code === Request.aborted ? Request.abortNow : undefined
}
