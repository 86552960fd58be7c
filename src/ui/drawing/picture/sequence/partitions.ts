/** Partitions in the sequence diagram. A line means that nothing gets across, so no delivered message may cross it. */
import { sideOf } from '../../../../analysis/lesson/cable.ts'
import type { Partition } from '../../../../analysis/lesson/model.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import type { Moment } from '../moment.ts'
import { type Box, centreOf, growBox, overlap, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { barHeight, crosses, type Line, laneY, pointAt } from './grid.ts'
import { type Layout, MARGIN } from './layout.ts'

type Stretch = readonly [left: number, right: number]

const CLEARANCE = 6

/** A message that was on its way when the partition began, or that arrived after it healed, shortens the line. */
function clearOfDeliveries(
  { slots, grid, playhead = Infinity }: Layout,
  { at }: Partition,
  y: number,
  stretch: Stretch,
  isScenario: boolean,
): Stretch {
  let [left, right] = stretch
  for (const { item, x, endXs } of slots)
    for (const [i, arrival] of item.arrivals.entries()) {
      if (arrival.lost || (isScenario && arrival.at === NONE)) continue
      const line: Line = [
        [x, laneY(grid, item.node)],
        [endXs[i] ?? x, laneY(grid, arrival.to)],
      ]
      if (!crosses(line, y)) continue
      const [crossing] = pointAt(line, y)
      // In a sandbox, an arrow in flight may never get there. A held one may get there only after the heal.
      if (crossing > Math.min(playhead, stretch[1] + CLEARANCE)) continue
      if (item.at < at) left = Math.max(left, crossing + CLEARANCE)
      else right = Math.min(right, crossing - CLEARANCE)
    }
  return [left, right]
}

function nameBand(sketch: Sketch, band: Box, text: string): void {
  const width = textWidth(text, 14) + 8
  const places = Array.from({ length: Math.max(0, band.width - width) / 12 }, (_, i) => ({
    ...band,
    x: band.x + 12 * i,
    width,
  }))
  const box = sketch.firstFree(
    places.filter((each) => !sketch.signs.some((sign) => overlap(sign, each))),
  )
  if (!box) return
  // A dark bar may lie over the band.
  sketch.rect(growBox(box, -2), { fill: 'loss-tint' })
  sketch.text(centreOf(box), text, { size: 14, bold: true, anchor: 'middle', ink: 'loss-ink' })
}

/**
 * If one line can separate the two sides, it is drawn. Otherwise the lanes of the smaller side are shaded. Returns the
 * words for the shaded lanes, and a function that writes them once the other labels have their places.
 */
export function drawPartitions(
  sketch: Sketch,
  { model, prefix, show }: Moment,
  layout: Layout,
  xOf: (record: number) => number,
): readonly [words: readonly string[], write: () => void] {
  const { grid, until, textSize } = layout
  const bands: [Box, string][] = []
  // Only on a single bus does a cut divide the lanes in two.
  for (const partition of model.setup.networks ? [] : model.partitions) {
    const { at, end } = partition
    if (at >= Math.min(prefix, until)) continue
    const stretch: Stretch = [xOf(at), end < prefix ? xOf(end) : sketch.width - MARGIN]
    const members = grid.all.flatMap((lane, i) =>
      lane.flatMap((node) => (node.isTrack ? [] : { i, side: sideOf([partition], node) })),
    )
    const borders = members.flatMap(({ i, side }, n) => {
      const above = members[n - 1]
      return above && above.side !== side ? [i > above.i ? i : Number.NaN] : []
    })
    const [border = Number.NaN] = borders
    if (borders.length === 1 && border > 0) {
      const y = grid.y(2 * border - 1)
      const [left, right] = clearOfDeliveries(layout, partition, y, stretch, !!show.plan)
      if (left < right)
        sketch.line([left, y], [right, y], { stroke: 'loss', weight: 3, dashed: true })
    } else if (borders.length > 0) {
      const beyond = model.cards.filter((node) => sideOf([partition], node) === '1').length
      const isSmaller = 2 * beyond <= model.cards.length
      const mark = show.additions?.find((each) => each.at === at)
      const text =
        !mark && (isSmaller ? beyond : model.cards.length - beyond) > 1 ? 'side B' : 'cut off'
      const height = barHeight(grid, textSize) - 4
      for (const i of new Set(members.map((each) => each.i))) {
        if (members.some((each) => each.i === i && (each.side === '1') !== isSmaller)) continue
        const [x, right] = stretch
        const band = { x, y: grid.y(2 * i) - height / 2, width: right - x, height }
        sketch.rect(band, { fill: 'loss-tint' }, 8)
        if (!grid.all[i]?.some(({ host }) => host === mark?.host)) bands.push([band, text])
      }
    }
  }
  const write = (): void => {
    for (const [band, text] of bands) nameBand(sketch, band, text)
  }
  return [bands.map(([, text]) => text), write]
}
