/** The deadlocks of a run. No site detects them, so they are found in the records of all the locks. */

import type { Lesson } from '../../../analysis/api.ts'
import { joinWithAnd, userNames } from '../../../analysis/api.ts'
import { findCycle, lockWaitsAt } from './lock-waits.ts'

export interface Deadlock {
  readonly at: number
  /** The record that breaks the cycle, if any does. */
  readonly end: number | undefined
  readonly cycle: readonly string[]
  readonly restsOn: readonly number[]
}

export function deadlocksOf(lesson: Lesson): Deadlock[] {
  const locksAfter = (index: number): ReturnType<typeof lockWaitsAt> =>
    lockWaitsAt(lesson.trace, lesson.setup, index + 1)
  const releases = lesson.records('change:lockHolder', 'lockShared', 'lockDenied', 'crash')
  const endOf = (at: number, cycle: readonly string[]): number | undefined =>
    releases.find(({ index, type, host }) => {
      if (index < at) return false
      const remaining = locksAfter(index)
        .filter((lock) => type !== 'crash' || lock.host !== host)
        .map((lock) => ({ ...lock, waiters: lock.waiters.filter((id) => cycle.includes(id)) }))
      return findCycle(remaining) === null
    })?.index
  const latest = new Map<string, number>()
  return lesson.records('lockWaitsFor').flatMap(({ index, waiter }) => {
    latest.set(`T${waiter}`, index)
    const cycle = findCycle(locksAfter(index))
    if (!cycle?.includes(`T${waiter}`)) return []
    const restsOn = cycle.flatMap((id) => latest.get(id) ?? [])
    return { at: index, end: endOf(index, cycle), cycle, restsOn }
  })
}

/** The other transactions of a deadlock, by the user's names. */
export const partnersIn = (lesson: Lesson, { cycle }: Deadlock, id: string): string =>
  joinWithAnd(
    cycle
      .filter((each) => each !== id)
      .map(userNames(lesson))
      .sort(),
  )
