/** Draws each long wait as a shaded band across all lanes, with its duration. */
import type { Moment } from '../moment.ts'
import { type Box, boxAround, centreOf, type Sketch } from '../sketch.ts'
import { NOTE_TYPE, textWidth } from '../text.ts'
import { crosses, linesOf, type WaitBand } from './grid.ts'
import { touches } from './labels.ts'
import type { Layout } from './layout.ts'
import { bandName, timesRepeated } from './sandbox-events.ts'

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

/** The count of a band of repeats is the button that opens it. It says “more”, because a transfer's further pages are new data. */
function nameRepeats(
  sketch: Sketch,
  band: WaitBand,
  rows: readonly number[],
  prefix: number,
): void {
  const total = timesRepeated(band.repeats ?? [], prefix)
  const [x, label] = [band.x + band.width / 2, `${total} more`]
  const box = sketch.firstFree(rows.map((row) => boxAround([x, row], band.width - 2, 32)))
  if (!box) return
  const [, y] = centreOf(box)
  sketch.rect(box, { fill: 'surface', stroke: 'edge' })
  for (const [i, line] of label.split(' ').entries())
    sketch.text([x, y - 7 + 13 * i], line, {
      size: 12,
      bold: i === 0,
      anchor: 'middle',
      room: box.width,
    })
  const description = `Show ${label} of the same kind`
  sketch.targets.push({ type: 'fold', entity: bandName(band.at), label, description, box })
}

/** A wait appears when it has ended. */
export const endedWaits = ({ waits = [] }: Layout, { prefix, time }: Moment): WaitBand[] =>
  waits.filter(({ at, endTime }) => (endTime === undefined ? at < prefix : endTime <= time))

/** Returns a function that writes the durations, once the arrows are drawn. */
export function drawWaits(sketch: Sketch, moment: Moment, layout: Layout): () => void {
  const { model, prefix } = moment
  const { grid, slots, textSize } = layout
  const waits = endedWaits(layout, moment)
  const [top, bottom] = [grid.y(0) - OVERHANG, grid.y(2 * grid.all.length - 2) + OVERHANG]
  // A band slides with the events, under a number that no record has.
  const ofBand = ({ at, x }: WaitBand, draw: () => void): void =>
    sketch.scrolls ? sketch.ofEvent(at - 0.5, x, draw) : draw()
  for (const band of waits)
    ofBand(band, () =>
      shadeWait(sketch, { x: band.x, y: top, width: band.width, height: bottom - top }),
    )
  const middles = grid.all.slice(1).map((_, i) => grid.y(2 * i + 1))
  const beside = middles.flatMap((y) => [y - textSize - 6, y + textSize + 6])
  return () => {
    const lines = waits.length > 0 ? slots.flatMap((slot) => linesOf(slot, grid)) : []
    for (const band of waits) {
      const { x, width, text, since } = band
      if (band.repeats) {
        ofBand(band, () => nameRepeats(sketch, band, [...middles, ...beside, top, bottom], prefix))
        continue
      }
      // A partition's line runs through the middle of a gap, and would seem to end at a duration that covers it.
      const isCut = model.partitions.some(({ at, end }) => at <= since && since < end)
      const rows = [...(isCut ? [] : middles), ...beside, top, bottom]
      const isClear = (box: Box): boolean =>
        !lines.some((line) => crosses(line, centreOf(box)[1]) && touches(box, line))
      const size = Math.max(textSize - 1, Math.min(NOTE_TYPE, (width - 2) / textWidth(text, 1)))
      const places = rows.map((y) => boxAround([x + width / 2, y], width - 2, size + 1))
      const place = sketch.firstFree([...places.filter(isClear), ...places])
      if (!place) continue
      ofBand(band, () => {
        sketch.rect(place, { fill: 'sunken' })
        sketch.text(centreOf(place), text, { size, ink: 'ink-2', anchor: 'middle' })
      })
    }
  }
}
