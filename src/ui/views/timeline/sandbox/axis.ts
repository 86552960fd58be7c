/** The window of a sandbox's Timeline, and its axis. */

import type { SandboxView } from '../../../../analysis/lesson/picture-mode.ts'
import { type Axis, LINEAR, rangeOn, withInverse } from '../../../../analysis/timeline/axis.ts'
import type { TimeRange } from '../../../../analysis/timeline/track.ts'
import { cached } from '../../../../base/cached.ts'
import { countWhile } from '../../../../base/search.ts'
import { type ChosenRange, isZoomed } from '../../../../sharing/links/chosen-range.ts'
import { type Plot, spacedOut, type Tick } from '../plot.ts'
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

/**
 * The playhead moves to the right until it is near the edge, and then the strip scrolls, or shrinks after Fit run.
 * In 1,164 px, a strip of varying pace has 44 px for each unit. The playhead stops at 1,100 px, after 25 units, which
 * leaves 64 px for the label of what has just begun.
 */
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

/** The times of the events that the axis names. None of them changes when a later one arrives. */
export function ticksIn({ past, x }: Plot, strip: Strip): Tick[] {
  const ticks = ticksOf(strip)
  const [first, end] = [past.from, past.to + 1].map((at) =>
    countWhile(ticks, ({ time }) => time < at),
  )
  return spacedOut(ticks.slice(first, end), x, LEAST_TICK_GAP).map(({ time, paceNs }) => ({
    time,
    apart: paceNs,
  }))
}
