/** Frames without a label light the cable and their machines' drops. The light swells and fades, so it does not flash. */

import { partitionsAt, sideOf } from '../../../../analysis/lesson/cable.ts'
import type { LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { pushTo } from '../../../../analysis/lesson/sorted.ts'
import { SILENCE_NS } from '../../../../analysis/sandbox/labelled-rounds.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { cached } from '../../../../base/cached.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { countWhile } from '../../../../base/search.ts'
import { NS_PER_MS } from '../../../../base/time-units.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { Moment } from '../moment.ts'
import { type Box, boxAround, overlap, pathThrough, type Sketch } from '../sketch.ts'
import { TONES } from '../tones.ts'
import { cablesOf, dropOf } from './cables.ts'
import type { StageLayout } from './layout.ts'
import { union } from './slots.ts'

/** The ns between which a machine sends or receives quiet frames without a long silence. */
interface Burst {
  readonly from: number
  to: number
}

const BRIGHTEST = 0.4
/** The eye tells no more apart, and each change makes the browser paint the stage again. */
const SHADES = 8

/** The ns in which the light swells or fades, and those for which it outlasts the last frame. */
interface Glow {
  readonly rampNs: number
  readonly afterNs: number
}

const IN_SLOW_MOTION: Glow = { rampNs: SILENCE_NS, afterNs: 0 }
/** Other users work in real time, in which a saved file would be a flash. */
const IN_REAL_TIME: Glow = { rampNs: 400 * NS_PER_MS, afterNs: 800 * NS_PER_MS }

const glowOf = ({ setup }: LessonModel): Glow => (setup.otherUsers ? IN_REAL_TIME : IN_SLOW_MOTION)

const burstsOf = cached((model: LessonModel): Map<LessonNode, Burst[]> => {
  const { trace, traffic } = model
  const bursts = new Map<LessonNode, Burst[]>()
  for (const { at, end, node, arrivals, onStage } of traffic.all) {
    if (!(onStage?.isQuiet || onStage?.isSimulated) || end === NONE) continue
    const [from, to] = [trace.time(at), trace.time(end) + glowOf(model).afterNs]
    for (const machine of [node, ...arrivals.flatMap((each) => (each.lost ? [] : each.to))]) {
      const last = bursts.get(machine)?.at(-1)
      if (last && from - last.to < SILENCE_NS) last.to = Math.max(last.to, to)
      else pushTo(bursts, machine, { from, to })
    }
  }
  return bursts
})

function brightnessAt(bursts: readonly Burst[], time: number, { rampNs }: Glow): number {
  const burst = bursts[countWhile(bursts, ({ from }) => from <= time) - 1]
  const fromEdge = burst ? Math.min(time - burst.from, burst.to - time) : 0
  return (BRIGHTEST * Math.ceil(SHADES * clamp(fromEdge / rampNs, 0, 1))) / SHADES
}

export function drawQuietTraffic(
  sketch: Sketch,
  { model, prefix, time }: Moment,
  layout: StageLayout,
  bus: Box,
): void {
  const { stroke } = TONES.request
  const cuts = layout.pieces ? [] : partitionsAt(model, prefix)
  const drops = [...layout.machines.values()].map((machine) => ({
    ...machine,
    side: sideOf(cuts, machine.node),
    opacity: brightnessAt(burstsOf(model).get(machine.node) ?? [], time, glowOf(model)),
  }))
  const lit = drops.filter(({ opacity }) => opacity > 0)
  for (const each of lit)
    sketch.path(pathThrough(...dropOf(each)), { stroke, weight: 4, opacity: each.opacity })
  for (const cable of layout.pieces?.map(({ box }) => box) ?? cablesOf(layout, bus)) {
    const own = lit.filter(({ tap }) => overlap(cable, boxAround(tap, 4, 4)))
    for (const side of groupBy(own, (drop) => drop.side).values()) {
      const opacity = Math.max(...side.map((drop) => drop.opacity))
      // The light must not pass a break.
      const box = cuts[0] ? union(side.map(({ tap }) => boxAround(tap, 4, bus.height))) : cable
      sketch.rect(box, { fill: stroke, opacity }, box.height / 2)
    }
  }
}
