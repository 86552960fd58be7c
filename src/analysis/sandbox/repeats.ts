/** Decides what is a repeat. A repeat never slows a sandbox's clock. */
import { countWhile } from '../../base/search.ts'
import type { Item, LessonModel } from '../lesson/model.ts'

/** Messages that differ only in their numbers, such as the pages of a file, are repeats after this many. */
export const ALIKE_IN_FULL = 6

/** Random latencies change the order in which a multicast arrives, which does not make it new. */
export const partiesOf = ({ node, arrivals }: Item): string =>
  `${node.id} ${arrivals.map(({ to }) => to.id).sort()}`

/** Leaves out what has happened in the same way since the user's last action. */
export function withoutRepeats<T extends { readonly at: number }>(
  { trace }: LessonModel,
  actions: readonly number[],
  all: readonly T[],
  wordsOf: (each: T) => readonly [who: string, what: string],
): T[] {
  const seen = new Map<string, number>()
  const timesBefore = (key: string): number =>
    (seen.set(key, (seen.get(key) ?? 0) + 1).get(key) ?? 0) - 1
  return all.filter((each) => {
    const [who, what] = wordsOf(each)
    const subject = `${countWhile(actions, (time) => time <= trace.time(each.at))} ${who}`
    return (
      timesBefore(`${subject} ${what}`) === 0 &&
      timesBefore(`${subject} like ${what.replace(/\d+/g, '')}`) < ALIKE_IN_FULL
    )
  })
}
