/** The bars of a Gantt chart. A bar that is too short for its label has it above, below or beside itself. */

import type { Tone } from '../../../../analysis/lesson/figure.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { drawOpenBar } from '../open-bar.ts'
import { splitInTwoLines } from '../sequence/grid.ts'
import { type Box, boxAround, centreOf, growBox, overlap, RING, type Sketch } from '../sketch.ts'
import { fits, textWidth, widest } from '../text.ts'
import { TONES } from '../tones.ts'
import type { Canvas } from './parts.ts'

export interface PlacedBar {
  readonly place: Box
  readonly label: string
  readonly tone: Tone
  readonly matches: readonly string[]
  /** It began before the chart's axis does. */
  readonly isCarried?: boolean
}

const TYPE = 14
/** A label that would have to shrink below this size goes outside its bar, if there is room. */
const LEGIBLE = 12
/** This is 9 px on a phone. */
const SMALL_TYPE = 10
const OUTSIDE_TYPE = 13
const OUTSIDE_HEIGHT = OUTSIDE_TYPE + 5
/** A label is at least this far from every other bar, or it would seem to be that bar's. */
const APART = 8
/** A row repeats a label outside its bars only after this distance. */
const REPEAT_GAP = 150

const withRing = ({ place, matches }: PlacedBar): Box =>
  growBox(place, matches.length > 0 ? RING : 0)

/** Below and above the bar, if the rows leave room for a line of text, and then to its right and left. */
function placesAround(bar: PlacedBar, pitch: number, chart: Box): Box[] {
  const [{ label }, place] = [bar, withRing(bar)]
  const width = textWidth(label, OUTSIDE_TYPE) + 6
  const [x, y] = centreOf(place)
  const [across, down] = [(place.width + width) / 2 + 1, (place.height + OUTSIDE_HEIGHT) / 2]
  const middle = clamp(x, chart.x + width / 2, chart.x + chart.width - width / 2)
  const sides = pitch - bar.place.height >= OUTSIDE_HEIGHT + APART ? [1, -1] : []
  return [
    ...sides.map((side) => boxAround([middle, y + side * down], width, OUTSIDE_HEIGHT)),
    ...[1, -1]
      .map((side) => boxAround([x + side * across, y], width, OUTSIDE_HEIGHT))
      .filter((box) => box.x >= chart.x && box.x + width <= chart.x + chart.width),
  ]
}

function writeInside(sketch: Sketch, { place, label, tone }: PlacedBar): boolean {
  const room = place.width - (textWidth(label, LEGIBLE) <= place.width - 8 ? 8 : 3)
  const needed = { ...growBox(place, -3), width: Math.min(place.width - 6, textWidth(label, TYPE)) }
  if (!fits(label, room) || !sketch.firstFree([needed])) return false
  sketch.text([place.x + (place.width - room) / 2, centreOf(place)[1]], label, {
    size: Math.min(TYPE, place.height - 1),
    bold: true,
    room,
    ink: TONES[tone].ink,
  })
  return true
}

/** On a phone, small type on one or two lines is better than no label. */
function writeSmall(
  sketch: Sketch,
  { place, label, tone }: PlacedBar,
  size: number,
  bars: readonly PlacedBar[],
): void {
  const room = place.width - 2
  const lines = textWidth(label, size) <= room ? [label] : splitInTwoLines(label)
  const [x, y] = centreOf(place)
  const box = boxAround([x, y], widest(lines, size), lines.length * size)
  if (box.width > room || box.height > place.height || sketch.coversText(box)) return
  // A label that lay partly on a later bar would seem to be that bar's.
  if (bars.findLast((each) => overlap(each.place, box))?.place !== place) return
  const style = { size, bold: true, anchor: 'middle', ink: TONES[tone].ink } as const
  for (const [i, line] of lines.entries()) sketch.text([x, box.y + (i + 0.5) * size], line, style)
}

/** On a neighbour, a label's background would look like a bar. So the label has none, and points to its own bar. */
function writeOnNeighbour(sketch: Sketch, bar: PlacedBar, bars: readonly PlacedBar[]): boolean {
  const own = withRing(bar)
  const [x, y] = centreOf(own)
  for (const side of [1, -1]) {
    const text = side > 0 ? `← ${bar.label}` : `${bar.label} →`
    const width = textWidth(text, LEGIBLE) + 4
    const box = boxAround([x + side * ((own.width + width) / 2 + 1), y], width, LEGIBLE)
    const under = bars.findLast(({ place }) => overlap(place, box))
    if (!under || box.x < under.place.x || box.x + width > under.place.x + under.place.width)
      continue
    if (!sketch.firstFree([box])) continue
    const { ink } = TONES[under.tone]
    sketch.text(centreOf(box), text, { size: LEGIBLE, bold: true, anchor: 'middle', ink })
    return true
  }
  return false
}

/** `chart` is the area between the rows' names and the right edge. */
export function drawGanttBars(
  { sketch, scale, grows }: Pick<Canvas, 'sketch' | 'scale' | 'grows'>,
  bars: readonly PlacedBar[],
  pitch: number,
  chart: Box,
): void {
  for (const { place, tone, matches, isCarried } of bars)
    if (isCarried) drawOpenBar(sketch, place, tone, matches, 3)
    else sketch.chip(place, '', tone, matches, 3)
  const named = new Map<string, number>()
  const writeOutside = (bar: PlacedBar, mayAdjoin: boolean): boolean => {
    const { place, label, tone } = bar
    const key = `${place.y} ${label}`
    if ((named.get(key) ?? Number.POSITIVE_INFINITY) - place.x < REPEAT_GAP) return false
    const places = placesAround(bar, pitch, chart)
    const isApart = (box: Box): boolean =>
      !bars.some((each) => {
        const other = withRing(each)
        const isInRow = Math.abs(centreOf(other)[1] - centreOf(box)[1]) < place.height / 2
        const room = boxAround(centreOf(box), box.width + 2 * APART, box.height - 2)
        return each !== bar && overlap(other, isInRow ? room : box)
      })
    const isClear = (box: Box): boolean =>
      !bars.some((each) => overlap(each.place, growBox(box, -2)))
    const box = sketch.firstFree([
      ...places.filter(isApart),
      ...(mayAdjoin ? places.filter(isClear) : []),
    ])
    if (!box) return false
    sketch.label(box, label, tone)
    named.set(key, place.x)
    return true
  }
  const isWide = ({ place, label }: PlacedBar): boolean =>
    textWidth(label, LEGIBLE / Math.max(1, scale)) <= place.width - 3
  const inside = (bar: PlacedBar): boolean => pitch >= 16 && writeInside(sketch, bar)
  const labelled = bars.filter(({ label }) => label !== '').reverse()
  const unnamed: PlacedBar[] = []
  for (const bar of labelled.filter((each) => !(isWide(each) && inside(each)))) {
    if (writeOutside(bar, false) || inside(bar)) continue
    const isHighlighted = bar.matches.length > 0
    if (isHighlighted && (writeOnNeighbour(sketch, bar, bars) || writeOutside(bar, true))) continue
    unnamed.push(bar)
  }
  for (const bar of grows ? unnamed : []) writeSmall(sketch, bar, SMALL_TYPE / scale, bars)
}
