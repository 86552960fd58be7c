/** Finds when each event of a figure happened, since the figure's own axis need not be time. */

import { nowAt } from '../../../../analysis/lesson/figure.ts'
import { cached } from '../../../../base/cached.ts'
import { countWhile } from '../../../../base/search.ts'
import type { PictureRun } from '../moment.ts'
import type { Sketch } from '../sketch.ts'
import { type Instant, orderedScale, type TimeScale } from '../time-scale.ts'

/** Finding a record draws the figure several times, so the results are kept. */
const firstShownIn = cached((_: PictureRun['model']) => new Map<string, number | undefined>())

/** An event of a figure happened when the figure first showed it. */
export function instantsOnLane(
  { model, step }: Pick<PictureRun, 'model' | 'step'>,
  sketch: Sketch,
  lane: string,
): Required<Instant>[] {
  const known = firstShownIn(model)
  const { trace, events, figures } = model
  const isShown = (id: string, record: number): boolean =>
    (step?.figures?.length ? step.figures : [model.defaultFigure]).some((name) => {
      const time = trace.time(record)
      const figure = figures.get(name)?.(nowAt(trace.prefix({ time, ordinal: -1 }), time))
      return figure?.type === 'events' && figure.events.some((each) => each.id === id)
    })
  return sketch.laneEvents
    .filter((each) => each.lane === lane)
    .flatMap(({ id, x, shownAt }) => {
      const key = `${step?.figures} ${id}`
      const isBefore = (at: number): boolean => trace.time(at) <= shownAt && !isShown(id, at)
      if (!known.has(key)) known.set(key, events[countWhile(events, isBefore)])
      const at = known.get(key)
      // A figure takes in a whole instant at once, so its last record stands for it.
      return at === undefined
        ? []
        : [{ x, time: trace.time(at), at: trace.firstAt(trace.time(at) + 1) - 1 }]
    })
    .sort((a, b) => a.x - b.x)
}

/** A figure orders the events of each lane, but need not order those of different lanes. */
export function timeScaleOfEvents(run: PictureRun, sketch: Sketch, lane: string): TimeScale {
  const own = instantsOnLane(run, sketch, lane)
  // The user acts after whatever else has happened at that instant, such as the arrival of a message.
  const xOf: TimeScale['xOf'] = (record) => {
    const next = own.find(({ at }) => at >= record)
    return own.findLast(({ at }) => at === next?.at)?.x
  }
  return orderedScale(run, own, xOf, (x, next) => {
    const earlier = sketch.lanes
      .flatMap(({ name }) => instantsOnLane(run, sketch, name))
      .filter(({ time }) => time < next.time)
    return Math.max(0, ...[...own, ...earlier].flatMap((each) => (each.x <= x ? each.time : [])))
  })
}
