/** Finds the operation whose sentence is the headline. Each function tries a few rules in a fixed order. */
import { originOf } from '../analysis/lesson/slice.ts'
import { actsOn } from '../simulation/trace/actions.ts'
import { isCall } from '../simulation/trace/calls.ts'
import type { Context } from './context.ts'
import type { Fault } from './faults.ts'
import { stoppedBy } from './list.ts'
import {
  delayOf,
  differs,
  eitherOf,
  isAmount,
  isGood,
  isSlower,
  type Pair,
  takesOtherTime,
} from './operations.ts'

/** The operations whose message a fault stops, or which are open on the machine that it strikes. */
export function struckBy(context: Context, fault: Fault): Pair[] {
  const { model } = context.run
  const messages = [fault, ...stoppedBy(context, fault)].flatMap(({ item }) =>
    item?.type === 'message' ? item.at : [],
  )
  const origins = new Set(messages.map((at) => originOf(model, at)))
  const machine = actsOn(fault.intervention.action, 'message') ? undefined : fault.node?.host
  return context.pairs.filter(
    ({ after }) =>
      after &&
      after.end >= fault.record &&
      (origins.has(after.start) || (after.host === machine && after.start <= fault.at)),
  )
}

/** The first operation whose fate differs. A harm comes before any other difference, which would hide it. */
function firstChanged(pairs: readonly Pair[]): Pair | undefined {
  const changed = pairs.filter(differs)
  return (
    // Update #1 is applied twice in both runs, by other replicas. The news is that a crash does the same to update #2.
    changed.find(({ change }) => change === 'wrong') ??
    // A partition stops a broadcast storm, and also makes a later call through the firewall fail.
    changed.find((each) => !isGood(eitherOf(each))) ??
    changed[0]
  )
}

/** The most delayed operation for which a machine makes a new decision, such as a resend. Other delays may be mere chance. */
function mostDelayed({ run, decisions }: Context, pairs: readonly Pair[]): Pair | undefined {
  const origins = new Set(decisions.map(({ at }) => originOf(run.model, at)))
  return pairs
    .filter((each) => isSlower(each) && origins.has(eitherOf(each).start))
    .sort((a, b) => delayOf(b) - delayOf(a))[0]
}

/** An operation that went wrong before the fault is never the subject, because the fault would seem to be its cause. */
export function subjectOfFaults(context: Context): Pair | undefined {
  const { entries, pairs, changeNs } = context
  const [entry] = entries
  const struck = entries.flatMap((fault) => struckBy(context, fault))
  const later = pairs.filter(
    ({ after }) => after && (entry ? after.end >= entry.record : after.endNs >= changeNs),
  )
  const isComparable = ({ change }: Pair): boolean => change !== 'cut short'
  // A crash may only keep its machine's later calls from beginning. Another call is then the subject only if it is delayed.
  if (pairs.some(differs))
    return (
      firstChanged([...struck, ...later]) ?? struck.find(isSlower) ?? mostDelayed(context, later)
    )
  return (
    struck.find(isComparable) ??
    // The loss of a migrating port strikes no send, but delays m2 in its queue. The undisturbed m1 would hide that.
    later.find(isSlower) ??
    later.find(isComparable) ??
    struck[0] ??
    pairs.slice(-1).find(({ after }) => after && isGood(after))
  )
}

/** A new value applies from the start, and so may alter any operation. */
export function subjectOfValues({ pairs }: Context): Pair | undefined {
  const own = pairs.filter(({ after, change }) => after && change !== 'cut short')
  return (
    firstChanged(own.filter((each) => !isAmount(each))) ??
    own.find(differs) ??
    own.find(takesOtherTime) ??
    own.at(-1)
  )
}

/**
 * What the latest entry asks for, or strikes, or else the first operation that ends after it. A fault after which no
 * operation ends leaves the subject as it was.
 */
export function subjectByHand(context: Context, entries = context.entries): Pair | undefined {
  const { asked, pairs } = context
  const [entry, last] = [entries.at(-1), [...asked.values()].at(-1) ?? pairs.at(-1)]
  if (!entry || isCall(entry.intervention)) return last
  const endsLater = (pair: Pair): boolean => eitherOf(pair).end >= entry.record
  return (
    [...asked.values()].findLast(endsLater) ??
    struckBy(context, entry)[0] ??
    pairs.find(endsLater) ??
    subjectByHand(context, entries.slice(0, -1))
  )
}

/** The first of a sandbox's calls that fails after a fault. The success of a later call would hide it. */
export function failedByHand({ asked, entries, baseline }: Context): Pair | undefined {
  const fault = entries.find(({ intervention }) => !isCall(intervention))
  if (baseline || !fault) return undefined
  return [...asked.values()].find(
    ({ after }) =>
      after?.state === 'failed' && !after.isRefused && !after.revision && after.end >= fault.record,
  )
}
