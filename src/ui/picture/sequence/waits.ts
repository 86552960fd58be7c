/** Draws each long wait as a shaded band across all lanes, with its duration. */
import type { Moment } from '../moment.ts'
import { type Box, boxAround, centreOf, type Sketch } from '../sketch.ts'
import { crosses, linesOf } from './grid.ts'
import { touches } from './labels.ts'
import type { Layout } from './layout.ts'

/** How far a band reaches beyond the first and the last lane. */
const OVERHANG = 18

export function shadeWait(sketch: Sketch, band: Box): void {
  const { x, y, width, height } = band
  sketch.rect(band, { fill: 'sunken' }, 0)
  sketch.path(`M${x} ${y}v${height}m${width} 0v${-height}`, {
    // Not the lanes' colour, so that an edge is not taken for a lane.
    stroke: 'ink-3',
    weight: 1,
    dashed: true,
  })
}

/** A wait appears when it has ended. Returns a function that writes the durations, once the arrows are drawn. */
export function drawWaits(sketch: Sketch, { model, prefix }: Moment, layout: Layout): () => void {
  const { grid, slots, textSize } = layout
  const waits = layout.waits?.filter(({ at }) => at < prefix) ?? []
  const [top, bottom] = [grid.y(0) - OVERHANG, grid.y(2 * grid.all.length - 2) + OVERHANG]
  for (const { x, width } of waits) shadeWait(sketch, { x, y: top, width, height: bottom - top })
  const middles = grid.all.slice(1).map((_, i) => grid.y(2 * i + 1))
  const beside = middles.flatMap((y) => [y - textSize - 6, y + textSize + 6])
  return () => {
    const lines = waits.length > 0 ? slots.flatMap((slot) => linesOf(slot, grid)) : []
    for (const { x, width, text, since } of waits) {
      // A partition's line runs through the middle of a gap, and would seem to end at a duration that covers it.
      const isCut = model.partitions.some(({ at, end }) => at <= since && since < end)
      const rows = [...(isCut ? [] : middles), ...beside, top, bottom]
      const isClear = (box: Box): boolean =>
        !lines.some((line) => crosses(line, centreOf(box)[1]) && touches(box, line))
      const places = rows.map((y) => boxAround([x + width / 2, y], width - 2, textSize))
      const place = sketch.firstFree([...places.filter(isClear), ...places])
      if (!place) continue
      sketch.rect(place, { fill: 'sunken' })
      sketch.text(centreOf(place), text, { size: textSize - 1, ink: 'ink-2', anchor: 'middle' })
    }
  }
}
