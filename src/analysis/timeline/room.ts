/** Counts the room that a session's messages need. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { Intervals } from '../lesson/sorted.ts'
import { spansIn, type TimeRange } from './track.ts'

/** In pixels: the room that a message should have, and the least in which the messages of a round still share a label. */
export const MESSAGE_WIDTH = 36
export const LEAST_MESSAGE_WIDTH = 18

/** The topic of the command that an item belongs to, such as `command 3`. */
export const commandOfItem = ({ topics }: LessonModel, { at }: Item): string | undefined =>
  topics.get(at)?.find((topic) => topic.startsWith('command '))

/** A retransmission shares the label of its first attempt, and needs no room. */
export const firstAttemptsOf = cached(
  ({ all }: Intervals<Item>) =>
    new Intervals(all.filter(({ type, dashed }) => type === 'message' && !dashed)),
)

/**
 * The messages that need room on an elastic axis, which folds a command's vain attempts into the first.
 * A reader that is told LOCKED 72 times needs the room of one READ and one LOCKED, and of the READ that succeeds.
 */
export const newsOf = cached((model: LessonModel) =>
  cached((items: Intervals<Item>): Intervals<Item> => {
    const { all } = firstAttemptsOf(items)
    const refusals = all.filter(({ isReply, tone }) => isReply && tone === 'loss')
    const refused = new Set(refusals.flatMap(({ at, request }) => [at, request]))
    const vain = all.filter(
      ({ at, arrivals }) => refused.has(at) || arrivals.some(({ lost }) => lost),
    )
    const kinds = groupBy(vain, (item) =>
      [commandOfItem(model, item), item.label, refused.has(item.at)].join(),
    )
    const repeats = new Set([...kinds.values()].flatMap((alike) => alike.slice(1)))
    return new Intervals(all.filter((item) => !repeats.has(item)))
  }),
)

/** Whether each of the `messages` in a range gets `each` px of `width`. */
export const haveRoom = (
  { trace }: LessonModel,
  messages: Intervals<Item>,
  range: TimeRange,
  width: number,
  each = MESSAGE_WIDTH,
): boolean => spansIn(trace, messages, range, width / each + 1).length <= width / each
