/** Finds where the pictures of two runs part. Their records may differ much earlier, in something that nothing draws. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { cached } from '../base/cached.ts'
import { type PictureEvent, pictureEventsOf } from './events.ts'

export interface Parting {
  /** The time of the first event that only one run has. */
  readonly ns: number
  /** The time at which the last item that both runs draw begins, such as the forced write before a crash. */
  readonly sharedNs: number
}

function find(one: LessonModel, two: LessonModel): Parting | undefined {
  const [first, second] = [pictureEventsOf(one), pictureEventsOf(two)]
  const timeOf = ({ trace }: LessonModel, event: PictureEvent | undefined): number =>
    event ? trace.time(event.at) : Number.POSITIVE_INFINITY
  const keyOf = (model: LessonModel, event: PictureEvent | undefined): string =>
    [timeOf(model, event), event?.type, event?.node?.name, event?.label].join()
  let i = 0
  while (i < first.length && keyOf(one, first[i]) === keyOf(two, second[i])) i++
  const ns = Math.min(timeOf(one, first[i]), timeOf(two, second[i]))
  if (!Number.isFinite(ns)) return undefined
  // If a message is lost in one run only, the item that both have is that message, however early it was sent.
  const starts = [first[i]?.item, first.slice(0, i).findLast(({ item }) => item)?.item]
  const times = starts.flatMap((item) => (item ? one.trace.time(item.at) : []))
  return { ns, sharedNs: Math.min(ns, ...times) }
}

const partings = cached((one: LessonModel) => cached((two: LessonModel) => find(one, two)))

/** Undefined if both runs have the same events throughout. */
export const partingOf = (one: LessonModel, two: LessonModel): Parting | undefined =>
  partings(one)(two)
