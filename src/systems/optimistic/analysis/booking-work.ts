/** What became of each booking. */

import type {
  EntityId,
  Fate,
  Lesson,
  LessonRecord,
  RecordIndex,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  count,
  crashAfter,
  done,
  failed,
  groupBy,
  NONE,
  waiting,
  wrong,
} from '../../../analysis/api.ts'
import { BY_HAND } from '../records.ts'
import { linksOf } from './links.ts'

const NAMES = { label: 'booking', plural: 'bookings' }
/** By their records, the commits that no serial order explains, with the harm that each does. */
function harmsOf(lesson: Lesson): Map<RecordIndex, string> {
  type Sets = {
    readonly reads: Set<string>
    readonly writes: Set<string>
    readonly rivals: number[]
  }
  const open = new Map<EntityId, Sets>()
  const commits = new Map<number, Sets & { readonly at: RecordIndex }>()
  for (const record of lesson.records(
    'treeCreated',
    'treeFlagged',
    'treeOvertaken',
    'treeCommitted',
  )) {
    const { type, client, index } = record
    const sets = open.get(client)
    if (type === 'treeCreated')
      open.set(client, { reads: new Set(), writes: new Set(), rivals: [] })
    else if (type === 'treeOvertaken') sets?.rivals.push(record.successor)
    else if (type === 'treeFlagged') {
      const [page = '', , flags = ''] = record.pages.split(' ')
      if (flags.includes('W')) sets?.writes.add(page)
      else if (flags.includes('R')) sets?.reads.add(page)
    } else if (sets) commits.set(record.root, { ...sets, at: index })
  }
  const harms = new Map<RecordIndex, string>()
  for (const { reads, writes, rivals, at } of commits.values())
    for (const rival of rivals.flatMap((root) => commits.get(root) ?? [])) {
      const stale = [...reads].filter((page) => rival.writes.has(page))
      if (stale.some((page) => writes.has(page))) harms.set(at, 'a lost update')
      else if (stale.length > 0 && [...writes].some((page) => rival.reads.has(page)))
        harms.set(at, 'write skew')
    }
  const bases = new Set<string>()
  for (const { index, host, block, successor } of linksOf(lesson)) {
    if (bases.has(`${host} ${block}`))
      harms.set(commits.get(successor)?.at ?? index, 'a lost commit')
    bases.add(`${host} ${block}`)
  }
  return harms
}

function fateOf(
  { host, outcome, attempt }: LessonRecord<'bookingEnded'>,
  noun: string,
  harm?: string,
): Fate {
  const name = `${host}’s ${noun}`
  const retries = attempt > 1 ? ` after ${count(attempt - 1, 'abort')}` : ''
  if (outcome === 'committed' && harm)
    return wrong(`causes ${harm}`, `${name} commits, and causes ${harm}`)
  if (outcome === 'committed') return done(`committed${retries}`, `${name} commits${retries}`)
  if (outcome === 'unknown')
    return failed('outcome unknown', `${host} cannot tell whether its ${noun} has committed`)
  const [result, verb] = outcome === 'failed' ? ['failed', 'fails'] : ['aborted', 'aborts']
  return failed(result, `${name} ${verb}, and changes nothing`)
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const harms = harmsOf(lesson)

  const verdicts = groupBy(
    lesson.records('treeCreated', 'treeConflict', 'treeCommitted'),
    ({ client }) => client,
  )
  for (const [clerk, own] of groupBy(
    lesson.records('bookingBegun', 'bookingEnded'),
    ({ entity }) => entity,
  ))
    for (const [i, start] of own.entries()) {
      // Round 0 is the audit.
      if (start.type !== 'bookingBegun' || start.attempt > 1 || start.round === 0) continue
      const { host, index } = start
      const next = own.findIndex(
        (each, k) => k > i && each.type === 'bookingBegun' && each.attempt === 1,
      )
      const end = own.at(next < 0 ? -1 : next - 1)
      const until = end?.type === 'bookingEnded' ? end.index : NONE
      const steps =
        verdicts.get(clerk)?.filter((each) => each.index > index && each.index < until) ?? []
      const last = steps.at(-1)
      const harm = harms.get(last?.index ?? NONE)
      const crashOf = (at: LessonRecord | undefined): LessonRecord | undefined =>
        at && crashAfter(lesson, at.host, at.index, until)
      const restsOn = [
        ...steps.filter(({ type }) => type !== 'treeCreated'),
        last?.type === 'treeCreated' ? crashOf(last) : undefined,
      ]
      const mayBeAsked = start.round === BY_HAND
      const crash = crashOf(start)
      if (end?.type === 'bookingEnded') {
        if (end.outcome === 'abandoned')
          work.because(end, host, 'has nothing to undo', 'it has written only to a private version')
        work.operation(start, end, host, {
          ...NAMES,
          ...fateOf(end, mayBeAsked ? 'transaction' : 'booking', harm),
          restsOn: [...restsOn, work.statedBy(clerk, start, end).at(-1)?.at, end],
          ...(mayBeAsked && { harm }),
          mayBeAsked,
        })
      } else if (mayBeAsked) continue
      // A commit stands even if its clerk crashes before the reply.
      else if (crash && last?.type === 'treeCommitted')
        work.operation(start, Math.max(crash.index, last.index), host, {
          ...NAMES,
          ...done(
            harm ? `causes ${harm}` : 'committed, but not confirmed',
            `${host}’s booking commits, ${harm ? `and causes ${harm}` : `but ${host} never learns it`}`,
          ),
          isWrong: !!harm,
          restsOn: [last],
        })
      else work.operation(start, undefined, host, { ...NAMES, ...waiting('its commit') })
    }
}
