/** Divides a run's transmissions into ranges in which each frame is wide enough to see. */

import { cached } from '../../base/cached.ts'
import { countWhile } from '../../base/search.ts'
import type { LessonModel } from '../lesson/model.ts'
import { indexesOf } from '../lesson/records.ts'
import type { TimeRange } from '../timeline/track.ts'
import { isOnCable, transmissionsSince } from './signals.ts'

/** With more in view, the Wire draws only the state of each interface. */
export const MOST_SIGNALS = 300
/** The length of a page, in the run's median frames. A range of two pages is still legible. */
const PAGE = 24

const pagesOf = cached((model: LessonModel) => {
  const { trace, setup } = model
  const frames = indexesOf(trace, 'transmitOpen')
    .filter((at) => isOnCable(model, at))
    .map((at) => ({
      from: trace.time(at),
      ns: trace.field(at, 'transmitOpen', 'bits') * setup.cable.bitNs,
    }))
  const length = PAGE * (frames.map(({ ns }) => ns).sort((a, b) => a - b)[frames.length >> 1] ?? 0)
  const pages: { from: number; to: number }[] = []
  for (const { from, ns } of frames) {
    const page = pages.at(-1)
    if (page && from < page.from + length) page.to = Math.max(page.to, from + ns)
    else pages.push({ from, to: from + Math.max(length, ns) })
  }
  return { length, pages }
})

/**
 * The page of the latest frame within `range`, if the frames would be hairlines in the whole of it. A range that is over
 * at `time` is shown whole, unless it has too many frames to draw.
 */
export function wirePage(
  model: LessonModel,
  range: TimeRange,
  time: number,
): TimeRange | undefined {
  const { length, pages } = pagesOf(model)
  if (range.to - range.from <= 2 * length) return undefined
  const isOver = time >= range.to
  const end = model.trace.firstAt(range.to + 1)
  if (isOver && transmissionsSince(model, range.from, end).length <= MOST_SIGNALS) return undefined
  const first = countWhile(pages, ({ to }) => to <= range.from)
  const latest = countWhile(pages, ({ from }) => from < Math.min(time, range.to)) - 1
  const page = pages[Math.max(first, latest)]
  if (!page || page.from >= range.to) return undefined
  const from = Math.max(page.from, range.from)
  return { from, to: from + page.to - page.from }
}
