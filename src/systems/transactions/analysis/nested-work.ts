/** The fate of each trip, which may take several top-level transactions. The client states why it aborts. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import {
  crashAfter,
  done,
  hostName,
  joinWithAnd,
  pushTo,
  userNames,
} from '../../../analysis/api.ts'
import { commitsAtOnce, lossesOf } from './child-bars.ts'
import { type CommitEvent, fateOf, transactionsOf } from './commit-work.ts'

interface Trip {
  readonly start: LessonRecord<'tripBegun'>
  readonly attempts: string[]
  end?: LessonRecord<'tripEnded'>
}

export const topOf = (path: string): string => path.split(/[. ]/)[0] ?? ''
export const isWithin = (path: string, above: string): boolean => `${path}.`.startsWith(`${above}.`)

function tripsOf(lesson: Lesson): Trip[] {
  const trips = new Map<EntityId, Trip[]>()
  for (const record of lesson.records('tripBegun', 'treeNodeBegun', 'tripEnded')) {
    const trip = trips.get(record.entity)?.at(-1)
    if (record.type === 'tripBegun') pushTo(trips, record.entity, { start: record, attempts: [] })
    else if (record.type === 'treeNodeBegun') {
      if (record.depth === 0) trip?.attempts.push(topOf(record.label))
    } else if (trip) trip.end = record
  }
  return [...trips.values()].flat().sort((a, b) => a.start.index - b.start.index)
}

/** The crash or the kill that ends a process. */
function stopOf(
  lesson: Lesson,
  process: EntityId,
): LessonRecord<'crash' | 'processDestroyed'> | undefined {
  const host = hostName(lesson.trace, process)
  return lesson
    .records('crash', 'processDestroyed')
    .find((each) =>
      each.type === 'crash'
        ? each.host === host
        : each.entity === process && each.reason === 'destroyed',
    )
}

function tripFate(events: readonly CommitEvent[], name: string, attempts: number): Fate {
  const fate = fateOf(events, name)
  if (fate.state === 'waiting' || fate.isWrong) return fate
  if (fate.state === 'failed')
    return { ...fate, result: 'not booked', sentence: `${name} ends without a booking` }
  const tries = attempts > 1 ? `${attempts} attempts` : 'one attempt'
  return { ...fate, result: `booked in ${tries}`, sentence: `${name} is booked in ${tries}` }
}

const earlyUpdateOf = (lesson: Lesson, id: string): LessonRecord | undefined =>
  lesson.records('recordOf').find(({ name, recordType }) => name === id && recordType === 'update')

/** Says which of the children that have committed provisionally share the fate of their top level. */
function treeFate(lesson: Lesson, work: WorkDraft, id: string, events: CommitEvent[]): Fate {
  const named = userNames(lesson)
  const fate = fateOf(events, named(id))
  const ends = lesson.records('clientEnded').filter(({ transaction }) => topOf(transaction) === id)
  const restsOn = [...(fate.restsOn ?? []), ...ends.slice(-1).map(({ index }) => index)]
  if (fate.state === 'waiting' || fate.isWrong) return { ...fate, restsOn }
  const early = earlyUpdateOf(lesson, id)
  if (early && fate.state === 'failed') {
    const sentence = `${named(id)} aborts, but ${early.host} keeps a child’s booking`
    return { ...fate, isWrong: true, sentence, restsOn: [...restsOn, early.index] }
  }
  const children = ends.filter(({ transaction }) => transaction !== id)
  const isUndone = (path: string): boolean =>
    children.some((each) => each.outcome === 'aborted' && isWithin(path, each.transaction))
  const paths = children.map(({ transaction }) => transaction).sort()
  const [kept, undone] = [false, true].map((is) =>
    joinWithAnd(paths.filter((each) => isUndone(each) === is).map(named)),
  )
  const sentence =
    fate.state === 'done'
      ? `${named(id)} commits${kept && ` with ${kept}`}${undone && `${kept && ', but'} without ${undone}`}`
      : `${named(id)} aborts${kept && `, although ${kept} had committed provisionally`}`
  const stated = children.flatMap((each) => work.statedBy(each.entity, each).slice(0, 1))
  const undoings = stated.filter(({ rule }) => rule === 'aborts below').map(({ at }) => at)
  return { ...fate, sentence, restsOn: [...restsOn, ...undoings] }
}

/** The client uses `T` and `T1` again for each new transaction, which the picture calls `T#2` and `T1#2`. */
function namesAsDrawn(lesson: Lesson): (text: string, at: number) => string {
  const [named, begun] = [userNames(lesson), lesson.records('userBegan')]
  return (text, at) =>
    text.replace(/\b([TU])\d*\b(?!#)/g, (name, top: string) => {
      const latest = begun.findLast(({ label, index }) => label === top && index <= at)
      return latest ? named(`T${latest.transaction}`).replace(top, name) : name
    })
}

/** A child's commit is provisional until its server loses it, an ancestor aborts, or the top level commits. */
function reviseChildren(
  lesson: Lesson,
  work: WorkDraft,
  transactions: Map<string, CommitEvent[]>,
): void {
  const named = userNames(lesson)
  const ends = lesson.records('clientEnded')
  const losses = lossesOf(lesson)
  const endOfTop = (id: string, client: string, since: number): CommitEvent | undefined => {
    const events = transactions.get(id) ?? []
    const crash = crashAfter(lesson, client, since)
    // A client that has crashed before the vote decides nothing, and its servers abort alone.
    const isOrphan = (at: number): boolean =>
      !!crash && crash.index < at && !events.some(({ type }) => type === 'commitBegun')
    return events.find((each) =>
      each.type === 'decided'
        ? each.host === events[0]?.host || isOrphan(each.index)
        : 'after' in each && each.after === 'aborted' && isOrphan(each.index),
    )
  }
  work.rewordOperations((operation) => {
    const child = ends.find(({ index }) => index === operation.end)
    const id = topOf(child?.transaction ?? '')
    if (child?.outcome !== 'committed' || child.transaction === id) return operation
    const { transaction: path, host, index } = child
    const revised = (at: number, isKept: boolean, ancestor: string): typeof operation => {
      const words = `${named(path)} ${isKept ? 'committed' : 'undone'} with ${named(ancestor)}`
      return { ...operation, revision: { at, state: isKept ? 'done' : 'failed', words } }
    }
    const top = endOfTop(id, host, index)
    const isKept = top?.type === 'decided' && top.decision === 'commit'
    // A server that makes a child's commit permanent at once cannot undo it.
    if (!isKept && earlyUpdateOf(lesson, id)) return operation
    const parent = ends.find(
      ({ transaction, outcome }) =>
        outcome === 'aborted' && transaction !== id && isWithin(path, transaction),
    )
    const loss = isKept ? undefined : losses.get(path)
    if (loss && lesson.trace.time(loss.at) < ((parent ?? top)?.time ?? Number.POSITIVE_INFINITY)) {
      const words = `${named(path)} ${loss.words[0]}`
      return { ...operation, revision: { at: Math.max(index, loss.at), state: 'failed', words } }
    }
    if (parent) return revised(parent.index, false, parent.transaction)
    return top ? revised(top.index, isKept, id) : operation
  })
}

/** By their rules, the reasons that would say that a child's commit depends on its ancestors. */
const REASONS_AT_ONCE: Readonly<Record<string, string>> = {
  'passes locks': 'a parent inherits the locks of a child that commits',
  'aborts below': 'it expects its servers to undo a child’s commit, which this variant does not',
}

/** The client cannot know that its servers take a child's commit as final, so its words must not call that provisional. */
function callChildrenCommitted(work: WorkDraft): void {
  const plain = (text: string): string =>
    text.replace(' provisionally', '').replace('provisional', 'committed')
  work.reword((each) => ({ ...each, reason: REASONS_AT_ONCE[each.rule] ?? plain(each.reason) }))
  work.rewordOperations((each) => ({
    ...each,
    result: plain(each.result),
    words: each.words && plain(each.words),
    sentence: each.sentence && plain(each.sentence),
  }))
}

/** The client states the fates of a user's calls, except the end of a top level, which may outlast it. */
function describeUserTrees(
  lesson: Lesson,
  work: WorkDraft,
  transactions: Map<string, CommitEvent[]>,
): void {
  const [named, clients] = [userNames(lesson), lesson.processes('trip-client')]
  const asDrawn = namesAsDrawn(lesson)
  const isUsers = (process: EntityId): boolean => /-user(#\d+)?$/.test(lesson.trace.nameOf(process))
  work.reword((each) => {
    const { at, act, reason, process = -1 } = each
    if (!clients.includes(process)) return { ...each, act: named(act) }
    return isUsers(process) ? { ...each, act: asDrawn(act, at), reason: asDrawn(reason, at) } : each
  })
  work.rewordOperations((each) => ({
    ...each,
    words: asDrawn(each.words ?? each.result, each.end),
    sentence: each.sentence && asDrawn(each.sentence, each.end),
    shownLabel: asDrawn(each.label, each.end),
  }))
  for (const { transaction, host, index } of lesson.records('userBegan')) {
    const events = transactions.get(`T${transaction}`) ?? []
    const crash = crashAfter(lesson, host, index)
    const abort = events.find((each) => 'after' in each && each.after === 'aborted')
    const isAsked = lesson.records('userAsked').some((each) => each.transaction === transaction)
    if (crash && abort && abort.index > crash.index && !isAsked)
      work.operation(abort, abort, abort.host, {
        ...done('aborted', `${abort.host} aborts the orphan ${named(abort.name)}`),
        label: 'cleanup',
        plural: 'cleanups',
        isShared: true,
      })
  }
  for (const start of lesson.records('userAsked')) {
    const id = `T${start.transaction}`
    const events = transactions.get(id) ?? []
    const fate = treeFate(lesson, work, id, events)
    // A site that restarts repeats its decision, which does not reopen the operation.
    const decided = events
      .filter(({ type }) => type === 'decided')
      .filter((each, _, all) => each === all.find(({ host }) => host === each.host))
      .map(({ index }) => index)
    const last = Math.max(start.index, ...(fate.restsOn ?? []), ...decided)
    // A site's state changes at the instant of its decision.
    const end = Math.max(
      last,
      events.findLast(({ time }) => time === lesson.trace.time(last))?.index ?? 0,
    )
    work.operation(start, fate.state === 'waiting' ? undefined : end, start.host, {
      label: start.request,
      shownLabel: asDrawn(start.request, start.index),
      plural: 'operations',
      durable: true,
      ...fate,
      ...(start.request.startsWith('abort') && { state: 'done' }),
    })
  }
}

export function describeTripWork(lesson: Lesson, work: WorkDraft): void {
  const transactions = transactionsOf(lesson)
  const aborts = new Map<string, number[]>()
  for (const { outcome, transaction, index } of lesson.records('clientEnded'))
    if (outcome === 'aborted') pushTo(aborts, topOf(transaction), index)
  const [voted, unvoted] = [new Map<string, number>(), new Set<number>()]
  for (const [id, events] of transactions) {
    const decision = events.find(({ type, host }) => type === 'decided' && host === events[0]?.host)
    if (decision && events.some(({ type }) => type === 'commitBegun')) voted.set(id, decision.index)
    else if (decision) unvoted.add(decision.index)
  }
  // Without a vote, the coordinator only carries out what the client has decided.
  work.reword((each) => (unvoted.has(each.at) ? { ...each, isShared: true } : each))
  const programs = Object.values(lesson.setup.programs ?? {})
  const sites = programs.some(({ args }) => args.fanOut === 'parallel')
    ? 'all sites at once'
    : 'one site after another'
  const order = programs.some(({ args }) => args.nesting && args.children === 'parallel')
    ? 'parallel'
    : 'series'
  const trips = tripsOf(lesson)
  reviseChildren(lesson, work, transactions)
  describeUserTrees(lesson, work, transactions)
  if (commitsAtOnce(lesson)) callChildrenCommitted(work)
  for (const [i, { start, attempts, end }] of trips.entries()) {
    const events = transactions.get(attempts.at(-1) ?? '') ?? []
    const fate = tripFate(events, trips.length > 1 ? `Trip ${i + 1}` : 'The trip', attempts.length)
    // A later crash erases a site's memory of the abort, which does not reopen the trip.
    const settled = events.findLast(
      (each) => each.type === 'change:branchState' && each.before !== 'aborted',
    )
    const last = Math.max(
      ...[start, settled, end ?? stopOf(lesson, start.entity)].map((each) => each?.index ?? 0),
    )
    if (!stopOf(lesson, start.entity))
      work.timing(
        last,
        start.host,
        'has waited for its servers',
        `it makes the bookings in ${order} and commits or aborts at ${sites}`,
      )
    work.operation(start, fate.state === 'waiting' ? undefined : last, start.host, {
      label: 'trip',
      plural: 'trips',
      durable: true,
      ...fate,
      restsOn: [
        ...(fate.restsOn ?? []).filter((at) => !unvoted.has(at)),
        ...attempts.flatMap((id) => [voted.get(id), ...(aborts.get(id) ?? [])]),
      ],
    })
  }
}
