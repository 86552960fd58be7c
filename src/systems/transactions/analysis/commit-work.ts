/** The fate of each transaction of two-phase commit. It has ended when no site is in doubt about it. */

import type { LessonRecord } from '../../../analysis/api.ts'
import {
  count,
  countWhile,
  done,
  type Fate,
  failed,
  fewOrCounted,
  groupBy,
  type Lesson,
  type WorkDraft,
  waiting,
  wrong,
} from '../../../analysis/api.ts'
import { tellUnnoticedWrites, unnoticedWrites } from './unnoticed-writes.ts'
import { describeUserWork, type Ending } from './user-work.ts'

const KINDS = [
  'change:branchState',
  'commitBegun',
  'voted',
  'decided',
  'inquired',
  'recovered',
] as const
export type CommitEvent = LessonRecord<(typeof KINDS)[number]>

/** The records of each transaction at all its sites. The first is at its coordinator. */
export function transactionsOf(lesson: Lesson): Map<string, CommitEvent[]> {
  return groupBy(lesson.records(...KINDS), ({ name }) => name)
}

/** The sites that have prepared, and never learn the outcome. */
function sitesInDoubt(events: readonly CommitEvent[]): string[] {
  const sites = new Set<string>()
  for (const event of events) {
    const state = event.type === 'recovered' ? event.state : 'after' in event ? event.after : ''
    if (state === 'prepared') sites.add(event.host)
    else if (state === 'committed' || state === 'aborted') sites.delete(event.host)
  }
  return [...sites].sort()
}

/** How each site that restarts in doubt learns the outcome. */
function recoveriesIn(events: readonly CommitEvent[]): (CommitEvent | undefined)[] {
  return events
    .filter((event) => event.type === 'recovered' && event.state === 'prepared')
    .flatMap(({ host, index }) => {
      const later = events.filter((each) => each.host === host && each.index > index)
      return ['inquired', 'decided'].map((type) => later.find((each) => each.type === type))
    })
}

/**
 * Names the sites that are in doubt for long enough to ask, so that their delay is not taken for that of the decision. Each may
 * learn the outcome from the answer or from a repeated COMMIT, so the sentence credits neither.
 */
function laggardsIn(events: readonly CommitEvent[], commit: CommitEvent): string {
  const learnt = events.filter((each) => each.type === 'decided' && each.source !== 'log')
  const questions = events.filter(
    ({ type, host, index }) => type === 'inquired' && host !== commit.host && index > commit.index,
  )
  const late = learnt.filter(({ host }) => questions.some((each) => each.host === host))
  if (late.length === 0 || late.at(-1) !== learnt.at(-1)) return ''
  const sites = [...new Set(late.map(({ host }) => host))].sort()
  const verb = sites.length > 1 ? 'learn' : 'learns'
  return `, but ${fewOrCounted(sites, 'participants')} ${verb} the outcome late`
}

/** The sites in `logged` have the commit on their disks, although they have crashed before they could act on it. */
export function fateOf(
  events: readonly CommitEvent[],
  name: string,
  logged: readonly string[] = [],
): Fate {
  const decisions = events.filter((event) => event.type === 'decided')
  const commit = decisions.find(({ decision }) => decision === 'commit')
  const abort = decisions.find(({ decision }) => decision === 'abort')
  const doubting = sitesInDoubt(events).filter((site) => !logged.includes(site))
  const restsOn = [
    commit,
    abort,
    decisions.find(({ host }) => host === events[0]?.host),
    events.find((event) => event.type === 'voted' && event.vote === 'no'),
    ...recoveriesIn(events),
    ...doubting.map((site) =>
      events.find(({ type, host }) => type === 'inquired' && host === site),
    ),
  ].flatMap((event) => event?.index ?? [])
  if (commit && abort) {
    const sentence = `${name} commits at ${commit.host}, but aborts at ${abort.host}`
    return { ...wrong('partly committed', sentence), restsOn }
  }
  const outcome = `${name} ${commit ? 'commits' : 'aborts'}`
  if (doubting.length === 0)
    return commit
      ? { ...done('committed', outcome + laggardsIn(events, commit)), restsOn }
      : { ...failed('aborted', outcome), restsOn }
  const sites = fewOrCounted(doubting, 'participants')
  const stay = `${sites} ${doubting.length > 1 ? 'stay' : 'stays'} in doubt`
  return decisions.length > 0
    ? {
        ...waiting(`${sites} to ${commit ? 'commit' : 'abort'}`, `${outcome}, but ${stay}`),
        restsOn,
      }
    : { ...waiting('a decision', `${name} blocks: ${stay}`), restsOn }
}

export function describeCommitWork(lesson: Lesson, work: WorkDraft): void {
  const transactions = transactionsOf(lesson)
  const waits = lesson.records('lockWaitsFor')
  const asked = new Set(lesson.records('userBegan').map(({ transaction }) => `T${transaction}`))
  const unnoticed = unnoticedWrites(lesson)
  tellUnnoticedWrites(work, unnoticed)
  const endingOf: Ending = (id) => {
    const events = transactions.get(id) ?? []
    const crashes = unnoticed.flatMap(({ crash, contents }) =>
      contents === `${id} commit` && crash.host !== events[0]?.host ? crash : [],
    )
    const name = transactions.size > 1 || asked.has(id) ? id : 'The transaction'
    const fate = fateOf(
      events,
      name,
      crashes.map(({ host }) => host),
    )
    // A site that restarts may learn the outcome a second time.
    const decisions = events.filter((event) => event.type === 'decided' && event.source !== 'log')
    const learnt = decisions.filter(
      (event) => decisions.find(({ host }) => host === event.host) === event,
    )
    const last = [...learnt, ...crashes].sort((a, b) => a.index - b.index).at(-1)
    const own = waits.filter(({ waiter, holder }) =>
      [waiter, holder].some((each) => `T${each}` === id),
    )
    return {
      fate: { ...fate, restsOn: [...(fate.restsOn ?? []), ...own.map(({ index }) => index)] },
      end: fate.state === 'waiting' ? undefined : (last ?? events.at(-1)),
    }
  }
  describeUserWork(lesson, work, endingOf)
  for (const [id, events] of transactions) {
    const [first] = events
    if (!first || asked.has(id)) continue
    const { fate, end } = endingOf(id)

    if (end) stateDuration(lesson, work, first, end)
    work.operation(first, end, first.host, {
      label: 'transaction',
      plural: 'transactions',
      durable: true,
      ...fate,
    })
  }
}

/** A commit protocol mostly waits for its forced writes, unless a crash or a partition holds it up. */
export function stateDuration(
  lesson: Lesson,
  work: WorkDraft,
  first: LessonRecord,
  end: LessonRecord,
): void {
  const isDuring = (at: number): boolean => at > first.index && at < end.index
  if ([...work.model.outages, ...work.model.partitions].some(({ at }) => isDuring(at))) {
    if (lesson.records('inquired').some(({ host, index }) => host === end.host && isDuring(index)))
      work.timing(end, end.host, 'has waited in doubt', 'after voting YES it may not decide alone')
    return
  }
  const forced = lesson.records('logForced')
  const writes =
    countWhile(forced, ({ index }) => index < end.index) -
    countWhile(forced, ({ index }) => index < first.index)
  const isSequential = Object.values(lesson.setup.programs ?? {}).some(
    ({ args }) => args.fanOut === 'sequential',
  )
  work.timing(
    end,
    end.host,
    'finishes only now',
    `the sites have had to force ${count(writes, 'record')} to disk${isSequential ? ', one participant after another' : ''}`,
  )
}
