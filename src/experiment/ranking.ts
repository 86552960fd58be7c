/** Ranks the decisions of the subject's slice, of which causes.ts numbers the first few. */
import { originOf, sliceOf } from '../analysis/lesson/slice.ts'
import { Kind } from '../trace/kinds.ts'
import { NONE, type RecordIndex } from '../trace/record.ts'
import type { Decision } from '../trace/work.ts'
import type { Question } from './causes.ts'
import type { Context } from './context.ts'
import { byRule, decisionsIn, inWords, newDecisions } from './decisions.ts'
import { parameterChanges } from './headline.ts'
import { isGood } from './operations.ts'
import type { Point } from './points.ts'

export const MOST_DECISIONS = 3

type Test = (decision: Decision) => boolean

export interface Scope {
  /** Whether the subject depends on a record or sets it off itself, as it does a message that is then lost. */
  has(record: RecordIndex): boolean
  readonly decisions: readonly Decision[]
}

/**
 * If nothing new leads to the operation's end, its slice also takes the decisions that lead nowhere: those of its fruitless
 * attempts, and those with which a restarted machine recovers meanwhile.
 */
function scopeOf(
  { run: { model, summary }, faults, asked }: Context,
  question: Question,
  isNew: Test,
): Scope {
  const { operation, roots, until } = question
  const { start = NONE, end = NONE, restsOn = [] } = operation ?? {}
  const isOpen = (at: RecordIndex): boolean => at >= start && at <= Math.min(end, until)
  const isOwn = (at: RecordIndex): boolean => isOpen(at) && originOf(model, at) === start
  const restarts = faults.filter((each) => each.isChange && each.intervention.action === 'reboot')
  const isRecovery: Test = ({ at, host }) =>
    isOpen(at) &&
    originOf(model, at) === NONE &&
    restarts.some((each) => each.node?.host === host && each.at < at)
  // A picture by hand goes on until all work has settled. What other work does elsewhere after a good end is no part of it.
  const isOver = asked.size > 0 && !!operation && isGood(operation) && !summary.violations[0]
  const isApart: Test = ({ at, host }) =>
    model.trace.time(at) > model.trace.time(end) &&
    host !== operation?.host &&
    originOf(model, at) !== start
  const all = decisionsIn(model).filter((each) => each.at <= until && !(isOver && isApart(each)))
  const ends = [...roots, end, ...restsOn]
  const narrow = sliceOf(model, ends)
  const isEnough = end !== NONE && all.some((each) => narrow.has(each.at) && isNew(each))
  const others = isEnough ? [] : all.filter((each) => isOwn(each.at) || isRecovery(each))
  const slice = others[0] ? sliceOf(model, [...ends, ...others.map(({ at }) => at)]) : narrow
  const has = (at: RecordIndex): boolean => at <= until && (slice.has(at) || isOwn(at))
  return { has, decisions: all.filter(({ at }) => slice.has(at)) }
}

/** Those that the operation names or that a root shows, or else the last. What keeps an operation waiting repeats, and its first time is enough. */
function settlingOf({ operation, roots }: Question, decisions: readonly Decision[]): Decision[] {
  const stated = decisions.filter(
    ({ at }) => operation?.restsOn?.includes(at) || roots.includes(at),
  )
  if (stated.length > 0) return distinct(stated, inWords)
  const last = decisions.findLast(({ isShared }) => !isShared) ?? decisions.at(-1)
  const repeats = ({ at, rule, host }: Decision): boolean =>
    at >= (operation?.start ?? 0) && rule === last?.rule && host === last.host
  return [(operation?.state === 'waiting' && decisions.find(repeats)) || (last ?? [])].flat()
}

export const byMachineAndRule = ({ host, rule }: Decision): string => `${host} ${rule}`

export function distinct<T>(all: readonly T[], key: (each: T) => string): T[] {
  const seen = new Set<string>()
  return all.filter((each) => !seen.has(key(each)) && seen.add(key(each)))
}

/**
 * One decision for each rule, in the order in which they get room: those that settle the fate, the `reactions` that begin a
 * recovery, and then the protocol's own, those of the subject's machine and the nearest first. The layers below the protocol
 * get one place beside its decisions, and otherwise the rest.
 */
function ranked(
  { operation }: Question,
  settling: readonly Decision[],
  reactions: readonly Decision[],
  others: readonly Decision[],
  key: (decision: Decision) => string,
): Decision[] {
  const nearest = distinct(others, key).reverse()
  const own = nearest.filter(({ isShared }) => !isShared)
  const local = own.filter(({ host }) => host === operation?.host)
  const last = settling.toReversed()
  const [from, to] = [reactions[0]?.at ?? 0, last[0]?.at ?? NONE]
  const lower = nearest.filter(({ at, isShared }) => isShared && at >= from && at <= to)
  const all = distinct([last, reactions, local, own, lower].flat(), key)
  if (all.every(({ isShared }) => isShared))
    return distinct([...reactions, ...all], ({ host, act }) => `${host} ${act}`)
  const isPassedOn: Test = ({ isTimeout, host, at }) =>
    !!isTimeout && all.some((each) => !each.isShared && each.host === host && each.at >= at)
  const shared = all.find((each) => each.isShared && !isPassedOn(each))
  return all.filter((each) => !each.isShared || each === shared)
}

/** For each of the user's entries, its crash and the new losses that it brings about. */
const lossesOf = (context: Context): RecordIndex[][] =>
  context.faults
    .filter(({ isChange }) => isChange)
    .map((fault) =>
      context.graph.losses
        .filter(
          (loss) => fault.drawn.includes(loss.at) || context.graph.faultsOn(loss).includes(fault),
        )
        .flatMap((loss) => (context.difference.noveltyOf(loss) === 'same' ? [] : loss.at))
        .concat(fault.drawn.filter((at) => context.run.model.trace.kind(at) === Kind.crash)),
    )

/** The decisions that are candidates for a number, those that are new, and those that settle the fate. */
export function decisionsOf(
  context: Context,
  question: Question,
  isRecovery: boolean,
): { scope: Scope; candidates: Decision[]; news: Decision[]; settling: Decision[] } {
  const { model } = context.run
  const { operation, isReached = () => true } = question
  const usual = context.subject === undefined ? context.baseline?.model : undefined
  const [fresh, unusual] = [newDecisions(model, usual, inWords), newDecisions(model, usual, byRule)]
  const isFault = usual && parameterChanges(context).length === 0
  const since = isFault
    ? Math.min(...context.faults.map((each) => (each.isChange ? each.record : NONE)))
    : 0
  // State that a machine keeps may carry the reach unseen. A rule that applies more often than before shows that it has.
  const isNew: Test = (each) =>
    each.at >= since && fresh.has(each) && (unusual.has(each) || isReached(each.at))
  const scope = scopeOf(context, question, isNew)
  const settling = settlingOf(question, scope.decisions)
  const news = scope.decisions.filter(isNew)
  const others = news.filter((each) => unusual.has(each))
  // After a recovery, the usual last decision of the protocol, or of the peer's kernel, comes later and so ends the list.
  const moved = newDecisions(model, usual, inWords, 0)
  const isLater: Test = (each) =>
    moved.has(each) &&
    isReached(each.at) &&
    others.some(
      ({ at, host, isShared }) =>
        at < each.at && (!isShared || (each.isShared && host !== each.host)),
    )
  // The baseline may resend at the same instant, but for a loss of its own.
  const rules = new Set(others.map(byMachineAndRule))
  const repeated = scope.decisions.filter((each) => rules.has(byMachineAndRule(each)))
  const answers = (context.subject === undefined ? lossesOf(context) : []).flatMap(
    (losses) =>
      repeated.find((each) =>
        each.restsOn.some(
          (at) => losses.includes(at) && (moved.has(each) || model.trace.kind(at) !== Kind.crash),
        ),
      ) ?? [],
  )
  const first = others.find(({ isShared }) => !isShared) ?? answers[0] ?? others[0]
  const reactions =
    isRecovery && first
      ? [first, ...answers]
      : usual
        ? []
        : answers.filter(({ isShared }) => isShared)
  const recent = usual ? others : others.filter(({ at }) => at >= (operation?.start ?? 0))
  const settled = settling.filter(
    (each) => (isNew(each) || isLater(each)) && (each.isShared || !question.isOldHarm),
  )
  const candidates = ranked(
    question,
    settled
      .filter((each) => !isRecovery || unusual.has(each) || each === settled.at(-1))
      .slice(-MOST_DECISIONS),
    reactions,
    recent.length > 1 ? recent : others,
    // A staged question is often about how two machines apply one rule.
    usual ? byRule : byMachineAndRule,
  )
  const inPlace = (decision: Decision): Decision =>
    answers.find((each) => byMachineAndRule(each) === byMachineAndRule(decision)) ?? decision
  return { scope, candidates: candidates.map(inPlace), news, settling }
}

/**
 * The settling decision that is quoted without a number. A wrong result keeps the rule that it names. Any other fate needs
 * one only if no numbered decision explains it.
 */
export function groundOf(
  { operation }: Question,
  settling: readonly Decision[],
  told: readonly Decision[],
  points: readonly Point[],
  isRecovery: boolean,
): Decision | undefined {
  const { restsOn, end = NONE, isWrong, state } = operation ?? {}
  const untold = settling.filter(({ rule }) => told.every((each) => each.rule !== rule))
  const isNamed: Test = ({ at }) => !!restsOn?.includes(at)
  const flaw = untold.findLast((each) => isWrong && isNamed(each) && !each.isShared)
  const isExplained = told.some(({ isShared }) => !isShared || isRecovery)
  const isCrashed = restsOn?.length === 0 && points.some(({ records }) => records.includes(end))
  if (flaw || isExplained || isCrashed) return flaw
  // The usual reason for a success is news only at a machine whose message is lost.
  const ends = points
    .flatMap(({ events }) => events.flatMap(({ item }) => (item?.type === 'message' ? item : [])))
    .flatMap(({ node, arrivals }) => [
      node,
      ...arrivals.flatMap(({ to, lost }) => (lost ? to : [])),
    ])
  // What was decided before a fault does not explain its effect, unless the operation says so.
  const since = points.find(({ isFault }) => isFault)?.at ?? 0
  // Beside a crash's own reason, what other machines go on doing does not say why an operation waits.
  const isWaitTold = state === 'waiting' && points.some(({ reason }) => reason)
  const grounds = untold.filter(
    (each) =>
      (each.at >= since ||
        (isNamed(each) && (state === 'waiting' || (!told[0] && state === 'failed')))) &&
      (!isRecovery || ends.some(({ host }) => host === each.host)) &&
      !(isWaitTold && each.host !== operation?.host),
  )
  return grounds.findLast(({ isShared }) => !isShared) ?? (told[0] ? undefined : grounds.at(-1))
}
