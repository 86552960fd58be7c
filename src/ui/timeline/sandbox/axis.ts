/** The window of a sandbox's Timeline, and its axis. */

import type { SandboxView } from '../../../analysis/lesson/picture-mode.ts'
import { type Axis, LINEAR, rangeOn, withInverse } from '../../../analysis/timeline/axis.ts'
import type { TimeRange } from '../../../analysis/timeline/track.ts'
import { moment as timeText } from '../../../analysis/wording/numbers.ts'
import { cached } from '../../../base/cached.ts'
import { countWhile } from '../../../base/search.ts'
import { type ChosenRange, isZoomed } from '../../../share/chosen-range.ts'
import { pathThrough } from '../../picture/sketch.ts'
import { textWidth } from '../../picture/text.ts'
import { AXIS_HEIGHT, MARGIN, NOT_TO_SCALE, type Plot } from '../plot.ts'
import { type Stretch, type Strip, stripUntil } from './strip.ts'

/**
 * A window holds so many `units` of the strip, unless each would then have fewer px than `least`. It begins `lead` units
 * before the user does. A constant pace never rests, so even a narrow window must hold half a minute.
 */
const WINDOWS = {
  paced: { units: 18, least: 24, lead: 2.2 },
  varying: { units: 25, least: 44, lead: 1 },
}
/** The room to the right of the playhead, for the label of what has just begun. */
const HEADROOM = 64
/** In units of the strip. */
const TICK_DISTANCE = 2.2
/** In px. Only a strip that has shrunk has closer ticks. */
const LEAST_TICK_GAP = 52
const TICK_SIZE = 14

/** The playhead moves to the right until it is near the edge, and then the strip scrolls, or shrinks after Fit run. */
export function windowAt(
  strip: Strip,
  { readyNs = 0, paceNs }: Partial<SandboxView>,
  time: number,
  width: number,
  chosen: ChosenRange | null,
): { axis: Axis; range: TimeRange } {
  const { units, least, lead } = WINDOWS[paceNs ? 'paced' : 'varying']
  const usual = Math.max(least, (width - HEADROOM) / units)
  const onStrip = stripUntil(strip, time)
  const place = withInverse(
    (at) => (onStrip(at) * usual) / width,
    (at) => onStrip.invert((at * width) / usual),
  )
  const axis = { place, folds: [], isElastic: true }
  const fitsRun = !!chosen?.fitsRun
  if (isZoomed(chosen))
    return { axis: chosen.magnification ? axis : LINEAR, range: rangeOn(axis, chosen) }
  const unit = fitsRun ? Math.min(usual, (width - HEADROOM) / onStrip(time)) : usual
  const opening = Math.max(0, onStrip(Math.min(readyNs, time)) - lead)
  const first = fitsRun ? 0 : Math.max(opening, onStrip(time) - (width - HEADROOM) / unit)
  return { axis, range: { from: onStrip.invert(first), to: onStrip.invert(first + width / unit) } }
}

/** The events whose times the axis names. */
const ticksOf = cached((strip: Strip): Stretch[] => {
  const ticks: Stretch[] = []
  for (const stretch of strip)
    if (stretch.isEvent && stretch.place >= (ticks.at(-1)?.place ?? -Infinity) + TICK_DISTANCE)
      ticks.push(stretch)
  return ticks
})

/** An axis without one scale names the times of events, and is dashed wherever it shortens the time. */
export function drawUnevenAxis(plot: Plot, strip: Strip, bottom: number): void {
  const { sketch, past, left, x } = plot
  const y = AXIS_HEIGHT - 4
  const [now, ticks] = [x(past.to), ticksOf(strip)]
  const begunBy = (at: number): number => countWhile(strip, ({ time }) => time <= at)
  const stretches = strip.slice(Math.max(0, begunBy(past.from) - 1), begunBy(past.to))
  const even = stretches.flatMap(({ time, isShortened }, i) => {
    const end = stretches[i + 1]?.time ?? past.to
    return isShortened ? [] : pathThrough([Math.max(left, x(time)), y], [x(end), y])
  })
  sketch.line([left, y], [now, y], { stroke: 'edge', weight: 1, dashed: true })
  sketch.path(even.join(''), { stroke: 'ink-2', weight: 2.5 })
  sketch.text([MARGIN, 10], NOT_TO_SCALE, { size: 12, ink: 'ink-3' })
  const [first, end] = [past.from, past.to + 1].map((at) =>
    countWhile(ticks, ({ time }) => time < at),
  )
  let previous = -Infinity
  for (const { time, paceNs } of ticks.slice(first, end)) {
    if (x(time) < previous + LEAST_TICK_GAP) continue
    previous = x(time)
    const precision = 10 ** Math.floor(Math.log10(paceNs))
    const text = timeText(Math.round(time / precision) * precision)
    sketch.line([x(time), y - 4], [x(time), bottom], { stroke: 'line', weight: 1 })
    const box = { x: x(time), y: 3, width: textWidth(text, TICK_SIZE), height: TICK_SIZE }
    if (sketch.firstFree([box])) sketch.text([x(time), 10], text, { size: TICK_SIZE, ink: 'ink-2' })
  }
  sketch.say('The axis is not to scale: where it is dashed, it shortens the time')
}
