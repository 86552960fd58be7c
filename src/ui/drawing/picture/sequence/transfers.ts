/** A message of several frames is a ribbon from its first frame to its last. Its arrow is one edge of the ribbon. */
import { clipPolygon } from '../../../../analysis/wire/polygons.ts'
import { type Point, pathThrough, type Sketch } from '../sketch.ts'
import { TONES } from '../tones.ts'
import { linesOf, type Slot } from './grid.ts'
import type { Layout } from './layout.ts'
import { xAmong } from './phases.ts'
import { xAtTime } from './time-axis.ts'

const OPACITY = 0.22

/** The x at which the outer frame leaves, and at which it arrives. By order, it has the slant of the arrow. */
function outerEdgeOf(layout: Layout, { item, x, endXs }: Slot): Point | undefined {
  const { axis, grid, width, ticks } = layout
  if (!item.outerFrame) return undefined
  const { sent, at } = item.outerFrame
  const xOf = (record: number): number =>
    axis
      ? xAtTime(axis, grid, grid.timeOf(record))
      : (ticks.find((tick) => tick.at === record)?.x ??
        xAmong(layout, grid, record) ??
        grid.left + width)
  if (axis) return [xOf(sent), xOf(at)]
  const end = endXs[0] ?? x
  const shift = sent < item.at ? Math.min(0, xOf(sent) - x) : Math.max(0, xOf(at) - end)
  return [x + shift, end + shift]
}

interface Ribbon {
  readonly slot: Slot
  readonly corners: readonly Point[]
}

/** The data of a request that waits travels only once that is taken, so its ribbon stands where the wait ends. */
function afterWait(slot: Slot): Slot {
  const { x, endXs, takenXs } = slot
  const end = endXs[0] ?? x
  const taken = takenXs[0] ?? end
  return { ...slot, x: x + taken - end, endXs: [taken] }
}

/** The ribbons that have begun. A folded message stands for several transfers, and has none. */
export function ribbonsOf(layout: Layout, prefix: number): Ribbon[] {
  return layout.slots.flatMap((slot) => {
    const { item, source } = slot
    if (source.repeats || !item.outerFrame) return []
    const { sent, at } = item.outerFrame
    const taken = sent > item.at ? item.arrivals[0]?.taken : undefined
    const arrow = taken ? afterWait(slot) : slot
    const edge = outerEdgeOf(layout, arrow)
    const [from, to] = linesOf(arrow, layout.grid)[0] ?? []
    // In a Sandbox a later fault may still cut a transfer short, so its ribbon waits for the last frame.
    const first = layout.scroll ? Math.max(item.end, at) : (taken ?? Math.min(item.end, sent))
    if (!edge || !from || !to || first >= prefix) return []
    const corners: Point[] = [from, to, [edge[1], to[1]], [edge[0], from[1]]]
    return { slot, corners }
  })
}

export function drawRibbons(
  sketch: Sketch,
  layout: Layout,
  prefix: number,
  playhead: number,
): void {
  for (const { slot, corners } of ribbonsOf(layout, prefix)) {
    const past = clipPolygon(corners.flat(), layout.grid.left, playhead)
    if (past.length === 0) continue
    const points = past.flatMap((x, i): Point[] => (i % 2 === 0 ? [[x, past[i + 1] ?? 0]] : []))
    const style = { fill: TONES[slot.item.tone].stroke, opacity: OPACITY }
    sketch.ofEvent(slot.item.at, slot.x, () => sketch.path(`${pathThrough(...points)}Z`, style))
  }
}
