/** Chooses the few events that account for a result, and numbers them. */

import { listed } from '../analysis/describe-intervention.ts'
import type { InvariantStatus } from '../analysis/invariants.ts'
import type { LessonNode } from '../analysis/lesson/model.ts'
import { latest } from '../analysis/lesson/sorted.ts'
import type { RecordIndex } from '../trace/record.ts'
import { countWhile } from '../trace/search.ts'
import type { Context } from './context.ts'
import { type Entry, endOfEntry, entriesOf, isUsualState } from './entries.ts'
import { inOrder, isRoutine, kindOf, type PictureEvent } from './events.ts'
import type { Cause } from './explanation.ts'
import { type Fault, isFault } from './faults.ts'
import { lastChange, replacementOf } from './novelty.ts'
import { itemsOf } from './rounds.ts'
import { type Depths, isForgotten, scoresOf, type Wanted } from './scores.ts'

const MOST_NAMED = 3
const LEAST_SCORE = 3.5

/** Whether an event sends the message that makes up for a lost one. */
const isRepeatOfLost = (context: Context, { type, item }: PictureEvent): boolean =>
  type === 'send' &&
  context.faults.some((fault) => fault.isChange && replacementOf(context, fault)?.item === item)

/** Whether an event is new, or concerns a machine that the user's fault has struck. */
export function isAffected({ difference, faults }: Context, event: PictureEvent): boolean {
  const hosts = [event.node, event.item?.node].map((node) => node?.host)
  const isStruck = ({ isChange, node, item }: Fault): boolean =>
    isChange &&
    [node, ...(item?.arrivals.map(({ to }) => to) ?? [])].some(
      (each) => each && hosts.includes(each.host),
    )
  return difference.noveltyOf(event) === 'new' || faults.some(isStruck)
}

/** Whether the lesson's own fault on a message has been dealt with before the user's fault. */
function isOver(context: Context, event: PictureEvent, change: RecordIndex): boolean {
  if (!isFault(event) || event.isChange || event.item?.type !== 'message') return false
  const isLost = event.item.arrivals.some(({ lost }) => lost)
  return ((isLost ? replacementOf(context, event)?.at : event.item.end) ?? change) < change
}

/** Of what happens without the fault too, only a result's own causes are worth a sentence. */
function isBeside(context: Context, wanted: Wanted, entry: Entry): boolean {
  const { since = 0, roots, isRootNamed, onlyNew, isStuck } = wanted
  const [{ events }, { difference }] = [entry, context]
  const trigger = events.findLast(({ type }) => type === 'arrival')
  const [begin, change] = [trigger?.at ?? endOfEntry(entry), lastChange(context)]
  if (events.some(isFault)) return events.every((event) => isOver(context, event, change))
  // What goes on as usual after the fault is not why the run is stuck.
  if (isStuck && begin > change && events.every((each) => difference.noveltyOf(each) === 'same'))
    return true
  if (onlyNew && events.every(({ type }) => type === 'arrival') && events.length === 1) return true
  if (events.some((event) => roots.includes(event)) && isRootNamed) return false
  if (onlyNew && events.every((event) => !difference.isNewKind(event) && !roots.includes(event)))
    return true
  const isEarlierRetry = begin < change && events.every(({ item }) => item?.dashed)
  return begin < since || isEarlierRetry || events.every((event) => isUsualState(context, event))
}

/** An arrival or a loss names its sender already, and a second timeout or a bare arrival adds nothing. */
function isImplied(context: Context, entry: Entry, chosen: readonly Entry[]): boolean {
  const { baseline, difference } = context
  if (entry.events.some((event) => isRepeatOfLost(context, event))) return false
  const said = chosen.flatMap(({ events }) => events)
  const [only, second] = entry.events
  if (!second && only?.type === 'arrival') return chosen.length > 0
  if (!second && only?.type === 'timeout')
    return said.some(({ type, node }) => type === 'timeout' && node === only.node)
  const isLost = ({ item }: PictureEvent): boolean =>
    said.some((each) => each.type === 'loss' && each.item === item)
  if (entry.events.every((event) => event.type === 'send' && !event.item?.dashed && isLost(event)))
    return true
  return entry.events.every(
    (event) =>
      event.type === 'send' &&
      !event.item?.dashed &&
      !(baseline && difference.noveltyOf(event) === 'new') &&
      said.some(({ item }) => item === event.item),
  )
}

/** The best first, except that a second loss at one machine says little. */
function ranked(entries: readonly Entry[]): Entry[] {
  const sorted = entries.toSorted((a, b) => b.score - a.score)
  const isSecondLoss = (entry: Entry): boolean =>
    entry !== sorted[0] &&
    entry.events[0]?.type === 'loss' &&
    sorted.some(
      (other) =>
        endOfEntry(other) < endOfEntry(entry) &&
        other.events.some(({ type, node }) => type === 'loss' && node === entry.events[0]?.node),
    )
  return [...sorted.filter((each) => !isSecondLoss(each)), ...sorted.filter(isSecondLoss)]
}

/** The rows of its card that a restart has emptied. */
function erasedBy({ run }: Context, { intervention, node, record, at }: Fault): string {
  const { trace } = run.model
  const after = trace.prefix({ time: trace.time(at), ordinal: -1 })
  const rows = (intervention.action === 'reboot' ? (node?.rows ?? []) : []).filter(
    ({ history }) => latest(history, record)?.total && latest(history, after)?.total === 0,
  )
  return rows.length > 0 ? ` It loses ${listed(rows.map(({ label }) => `“${label}”`))}.` : ''
}

/** Equal faults share an entry. A restart names the lost variable that is nearest to the result. */
function faultEntries(context: Context, { faults, fails }: Wanted, depths: Depths): Entry[] {
  return [...new Set(faults.map(({ label }) => label))].map((label) => {
    const events = faults.filter((fault) => fault.label === label)
    const times = ['', '', ' twice'][events.length] ?? ` ${events.length} times`
    const summary = label.replace(/\.$/, `${times}.`)
    const write = [...depths.keys()].find((each) =>
      events.some((fault) => isForgotten(context, fault, each)),
    )
    const erased = fails && events[0] ? erasedBy(context, events[0]) : ''
    const forgets = write ? ` It ${write.label.replace('restarts and ', '')}.` : erased
    return { events, sentence: summary + forgets, summary, score: 0 }
  })
}

/** In the order in which they happen. */
export function accountOf(context: Context, wanted: Wanted): Entry[] {
  const depths = context.graph.ancestorsOf(wanted.roots, wanted.followsWrites)
  const chosen: Entry[] = []
  // An event that the user asks about gets its nearest cause, however plain that is.
  for (const entry of ranked(entriesOf(context, scoresOf(context, wanted, depths))))
    if (
      chosen.length < wanted.most &&
      (entry.score >= LEAST_SCORE ||
        (context.subject !== undefined && chosen.length < 2 && entry.score > 1)) &&
      !isBeside(context, wanted, entry) &&
      !isImplied(context, entry, chosen)
    )
      chosen.push(entry)
  const all = [...chosen, ...faultEntries(context, wanted, depths)].sort(
    (a, b) =>
      endOfEntry(a) - endOfEntry(b) ||
      inOrder(a.events[0] as PictureEvent, b.events[0] as PictureEvent),
  )
  return all.map((entry, i) =>
    all.slice(0, i).some(({ sentence }) => sentence === entry.sentence)
      ? { ...entry, sentence: entry.sentence.replace(/\.$/, ' again.') }
      : entry,
  )
}

/** The events that a record stands for: those at it, or else the last ones before it. */
function eventsFor({ graph, run }: Context, record: RecordIndex): PictureEvent[] {
  const { trace } = run.model
  const own = graph.eventsAt(record).filter(({ type }) => type !== 'row')
  if (own.length > 0) return own
  const trigger = graph.triggerBehind(record)
  if (trigger?.type === 'fault' && trace.time(trigger.at) === trace.time(record)) return [trigger]
  const together = (trigger ? graph.effectsOf(trigger) : []).filter(
    ({ at }) => trace.time(at) === trace.time(record),
  )
  const drawn = together.filter(({ type }) => type !== 'row')
  if (together.length > 0) return drawn.length > 0 ? drawn : together
  const end = countWhile(graph.events, ({ at }) => at <= record)
  return trigger && !isRoutine(trigger) ? [trigger] : graph.events.slice(Math.max(0, end - 1), end)
}

/** A violation involves what its invariant read, or else the state of each machine that its explanation names. */
export function rootsOf(
  context: Context,
  record: RecordIndex,
  failure: InvariantStatus | undefined,
): PictureEvent[] {
  const { graph, run } = context
  const own = eventsFor(context, record)
  if (!failure) return own
  const writes = graph.writesBehind(failure.record ?? record).filter(({ at }) => at <= record)
  if (writes.length > 0) return [...own, ...writes.slice(0, MOST_NAMED)]
  const words = new Set(failure.sentence?.split(/\W+/))
  // What a machine last did before it failed is often what the others wait to hear.
  const isStruck = (node: LessonNode): boolean =>
    failure.kind === 'liveness' &&
    context.faults.some((fault) => fault.isChange && fault.node === node)
  const named = run.model.cards
    .filter((node) => words.has(node.id) || isStruck(node))
    .slice(0, MOST_NAMED)
  const states = named.flatMap((node) => {
    if (own.some((event) => event.node?.host === node.host)) return []
    const earlier = graph.before({ at: record, node })
    const state = earlier.find(
      ({ type }) => type === 'mark' || (type === 'status' && failure.kind !== 'liveness'),
    )
    return state && graph.triggerOf(state) && state.at > (node.statuses[0]?.at ?? 0) ? state : []
  })
  return [...own, ...states]
}

export function numbered(context: Context, entries: readonly Entry[]): Cause[] {
  return entries.map(({ events, sentence }, i) => {
    const [first] = events as [PictureEvent]
    const items = events.flatMap((event) => itemsOf(context, event))
    const arrivals = events.filter(({ type }) => type === 'loss' || type === 'arrival')
    // What is drawn on the machine's own lane comes first, because a message's label is at its sender.
    const records = [
      ...events.flatMap((event) => (isFault(event) ? event.drawn : [])),
      ...['mark', 'span'].flatMap((type) => items.filter((item) => item.type === type)),
      ...(first.type === 'loss'
        ? arrivals
        : arrivals.filter(({ node }) => node === first.node).reverse()),
      ...items,
    ].map((each) => (typeof each === 'number' ? each : each.at))
    const machine = first.node && context.run.model.trace.nameOf(first.node.host)
    return {
      number: i + 1,
      sentence,
      records,
      machine,
      isFault: isFault(first) && (first.isChange || context.subject !== undefined),
    }
  })
}

/** The picture of a run that is stuck shows one fruitless round, so the last loss says how many more follow. */
export function withRepeats(
  { graph }: Context,
  entries: readonly Entry[],
  witness: RecordIndex,
): Entry[] {
  const last = entries.findLast(({ events }) => events[0]?.type === 'loss')
  const kinds = new Set(last?.events.map((event) => kindOf(event)))
  const later = graph.events.filter(
    (event) => event.type === 'loss' && event.at > witness && kinds.has(kindOf(event)),
  )
  return entries.map((entry) =>
    entry === last && later.length > 1
      ? { ...entry, sentence: `${entry.sentence} The same happens to ${later.length} more.` }
      : entry,
  )
}

/** The picture leaves out most of a long series of retransmissions, so their sentence counts them. */
export function withAttempts(
  { graph }: Context,
  entries: readonly Entry[],
  witness: RecordIndex,
): Entry[] {
  return entries.map((entry) => {
    const resent = entry.events.findLast(({ type, item }) => type === 'send' && item?.dashed)
    const kind = resent && kindOf(resent, resent.label)
    const isAlike = ({ type, node, label, at }: PictureEvent): boolean =>
      type === 'send' && node === resent?.node && label === resent?.label && at <= witness
    const sends = graph.events.filter(isAlike)
    // The series begins after the first attempt, whichever of its retransmissions the entry names.
    const from = sends.findLast(({ item, at }) => !item?.dashed && at < (resent?.at ?? 0))?.at ?? 0
    const { length } = sends.filter((each) => each.at > from && kindOf(each, each.label) === kind)
    const isLast = resent === entry.events.at(-1)
    return length > 2 && isLast
      ? { ...entry, sentence: entry.sentence.replace(/\.$/, `, ${length} times.`) }
      : entry
  })
}
