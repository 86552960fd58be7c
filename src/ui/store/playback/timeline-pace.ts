/** Paced by events alone, the playhead would stand still in a burst and leap over the work after it. */
import type { Approach, EventScale } from '../app-state.ts'
import type { Drawn } from '../pictures/timeline-zoom.ts'

type Pace = (position: number) => number

/** The share of the playing time that follows distance on the screen. */
const BY_DISTANCE = 0.7
const durations = new WeakMap<Approach, number>()

/** Spreads the time that `pace` takes over the Timeline's width. */
export function paceToScale(
  pace: Pace,
  { x, range }: Drawn,
  scale: EventScale,
  approach: Approach,
): Pace {
  const place = (time: number): number =>
    x(Math.max(range.from, approach.from.time, Math.min(range.to, approach.to.time, time)))
  const width = place(approach.to.time) - place(approach.from.time)
  if (width < 1) return pace
  if (!durations.has(approach)) {
    const [first, last] = [scale.positionAt(approach.from), scale.positionAt(approach.to)]
    let seconds = 0
    for (let at = first; at < last; at++) seconds += Math.min(1, last - at) / pace(at)
    durations.set(approach, seconds)
  }
  return (position) => {
    const passed = Math.floor(position)
    const [from, to] = [scale.cursorAt(passed).time, scale.cursorAt(passed + 1).time]
    // The approach may cover only a part of the time between two events.
    const played = Math.min(to, approach.to.time) - Math.max(from, approach.from.time)
    const share = played > 0 ? ((place(to) - place(from)) / width) * ((to - from) / played) : 0
    const seconds =
      (1 - BY_DISTANCE) / pace(position) + BY_DISTANCE * share * (durations.get(approach) ?? 0)
    return 1 / seconds
  }
}
