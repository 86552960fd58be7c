/** The fate of each transaction of QuickSilver. It has ended when no server holds anything for it. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { crashAfter, done, groupBy, waiting } from '../../../analysis/api.ts'
import { type CommitEvent, fateOf, transactionsOf } from './commit-work.ts'

type Held = LessonRecord<'resourceHeld'>

/** Returns what each transaction still holds at the end, and its last release. */
function resourcesOf(lesson: Lesson): [ReadonlyMap<string, readonly Held[]>, Map<string, number>] {
  const held = new Map<EntityId, Held>()
  const releases = new Map<string, number>()
  for (const record of lesson.records('resourceHeld', 'resourceReleased', 'processDestroyed')) {
    const hold = record.type === 'resourceReleased' ? record : held.get(record.entity)
    if (record.type === 'resourceHeld') held.set(record.entity, record)
    else if (hold) {
      held.delete(record.entity)
      releases.set(`T${hold.transaction}`, record.index)
    }
  }
  return [groupBy([...held.values()], ({ transaction }) => `T${transaction}`), releases]
}

/** States why each node keeps its resources, and returns the records of those decisions. */
function describeKept(
  work: WorkDraft,
  events: readonly CommitEvent[],
  kept: readonly Held[],
): number[] {
  return [...new Map(kept.map((each) => [each.host, each]))].map(([host, last]) => {
    const vote = events.find(
      (each) => each.type === 'voted' && each.vote === 'yes' && each.host === host,
    )
    const reason = vote
      ? 'after voting YES it may not abort alone'
      : 'its servers release nothing until they are told to'
    work.because(vote ?? last, host, 'keeps its resources', reason)
    return (vote ?? last).index
  })
}

function sweptFate(events: readonly CommitEvent[], name: string, kept: number): Fate {
  if (kept > 0) {
    const resources = kept > 1 ? `${kept} resources` : 'one resource'
    return waiting(`the release of ${resources}`, `${name} still holds ${resources} at the end`)
  }
  const fate = fateOf(events, name)
  if (fate.state !== 'failed') return fate
  // Without recoverable state, a commit has no decision record.
  return events.some((each) => each.type === 'change:branchState' && each.after === 'committed')
    ? done('committed', `${name} commits`)
    : { ...fate, sentence: `${name} aborts, and all its resources are released` }
}

export function describeSweepWork(lesson: Lesson, work: WorkDraft): void {
  const [kept, releases] = resourcesOf(lesson)
  for (const record of lesson.records('recovered'))
    if (record.state === 'prepared')
      work.because(record, record.host, 'is in doubt again', 'its log has PREPARED but no decision')
    else work.because(record, record.host, 'recovers the commit', 'its log has COMMIT')
  const transactions = transactionsOf(lesson)
  const orphans = new Set(lesson.records('ownerLost').map(({ entity }) => entity))

  for (const [id, events] of transactions) {
    const [first] = events
    if (!first) continue
    const held = kept.get(id) ?? []
    const fate = sweptFate(events, transactions.size > 1 ? id : 'The transaction', held.length)
    const crash = crashAfter(lesson, first.host, first.index)
    if (crash && held.length > 0)
      work.because(
        crash,
        crash.host,
        'leaves the servers waiting',
        'a crashed machine cannot tell them that the transaction is over',
      )
    const ends = events.filter(
      (each) =>
        each.type === 'change:branchState' &&
        (each.after === 'committed' || each.after === 'aborted'),
    )
    const last = Math.max(releases.get(id) ?? 0, (ends.at(-1) ?? crash ?? first).index)
    const deciding = ends.filter(({ entity }, i) => i === 0 || orphans.has(entity))

    work.operation(first, fate.state === 'waiting' ? undefined : last, first.host, {
      label: 'transaction',
      plural: 'transactions',
      durable: true,
      ...fate,
      // A manager's reason belongs to the record that causes its change of state.
      restsOn: [
        ...deciding.map(({ index }) => lesson.trace.cause(index)),
        ...describeKept(work, events, held),
        held.length > 0 ? crash : undefined,
      ],
    })
  }
}
