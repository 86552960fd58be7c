/** Figures with time across, to scale: Gantt charts and space-time diagrams. */

import { type ScaleLinear, scaleLinear } from 'd3-scale'
import type { Gantt, GanttBar, SpaceTime, Tone } from '../../../../analysis/lesson/figure.ts'
import { areaOf, clipPolygon } from '../../../../analysis/wire/polygons.ts'
import { countWhile } from '../../../../base/search.ts'
import { rangeName } from '../alike.ts'
import { type Box, boxAround, centreOf, type Point, pathThrough } from '../sketch.ts'
import { textWidth, widest } from '../text.ts'
import { proportionalScale } from '../time-scale.ts'
import { TONES } from '../tones.ts'
import { drawGanttBars } from './gantt-bars.ts'
import { labelPoint, type Region } from './label-point.ts'
import {
  AXIS_HEIGHT,
  belowMarkers,
  type Canvas,
  drawMarker,
  drawRowLabel,
  drawRowLabels,
  drawXAxis,
  keep,
  labelColumn,
  noteOmitted,
} from './parts.ts'

function drawTimeAxis(
  canvas: Canvas,
  from: number,
  to: number,
  left: number,
  origin = 0,
): ScaleLinear<number, number> {
  const { sketch, box, time } = canvas
  const bottom = box.y + box.height - AXIS_HEIGHT
  const x = scaleLinear(
    [from, Math.max(to, from + 1000)],
    [box.x + left, box.x + box.width - 12],
  ).clamp(true)
  const end = to - origin
  const [unit, ns] = end >= 2e9 ? ['s', 1e9] : end >= 2e6 ? ['ms', 1e6] : ['µs', 1e3]
  const elapsed = x.copy().domain(x.domain().map((each) => each - origin))
  // The plus sign tells times that count from an origin from those of the run's clock.
  const labelOf = (tick: number): string =>
    `${origin > 0 && tick >= 0 ? '+' : ''}${tick / ns} ${unit}`
  drawXAxis(canvas, elapsed, bottom, labelOf)
  if (from <= time && time <= to)
    sketch.line([x(time), box.y], [x(time), bottom], { stroke: 'ink', weight: 2 })
  return x
}

const SIDES: readonly Point[] = [
  [1, 0],
  [-1, 0],
  [1, 1],
  [1, -1],
  [-1, 1],
  [-1, -1],
  [1, 2],
  [1, -2],
  [-1, 2],
  [-1, -2],
]

function placesNear([x, y]: Point, text: string, sides: readonly Point[]): Box[] {
  const width = textWidth(text, 13) + 8
  return sides.map(([dx, dy]) => boxAround([x + dx * (width / 2 + 7), y + dy * 19], width, 18))
}

function labelNear(
  { sketch }: Canvas,
  point: Point,
  text: string,
  tone: Tone,
  matches: readonly string[],
  sides: readonly Point[],
): void {
  const place = sketch.firstFree(placesNear(point, text, sides))
  if (place && text) sketch.label(place, text, tone, matches)
}

const WIDEST_PITCH = 124
const THICKEST_BAR = 40
const BAR_GAP = 3
/** The share of a bar's thickness that a strip takes. */
const STRIP = 0.25

/** The top and the height of a bar on the row at `y`. A strip and the bar under it share the row's thickness. */
function extentOf(part: GanttBar['part'], y: number, thickness: number): Pick<Box, 'y' | 'height'> {
  const [top, strip] = [y - thickness / 2, thickness * STRIP]
  if (part === 'strip') return { y: top, height: strip }
  if (part === 'under') return { y: top + strip + 2, height: thickness - strip - 2 }
  return { y: top, height: thickness }
}

/** Tells the sketch where each machine's row and instants are. */
function placeRows(
  { sketch, box, live }: Canvas,
  { rows, from, to }: Gantt,
  pitch: number,
  x: (time: number) => number,
): void {
  sketch.rows = rows.map(({ label }, i) => ({
    machine: live.machineOf(label)?.name,
    y: box.y + (i + 0.5) * pitch,
  }))
  sketch.pointAt = (machine, _, time) => {
    const row = sketch.rows.find((each) => each.machine === machine)
    return !row || time < from || time > to ? undefined : [x(time), row.y]
  }
}

export function drawGantt(whole: Canvas, gantt: Gantt): void {
  const markers = (gantt.markers ?? []).filter(({ at }) => at >= gantt.from && at <= gantt.to)
  const canvas = belowMarkers(whole, markers)
  const { sketch, box, highlights } = canvas
  const { comparedLabels: compared = [] } = gantt
  const labels = widest([...gantt.rows.map(({ label }) => label), ...compared], 14) + 16
  if (
    canvas.lacks(
      Math.max(540, labels / 0.25),
      AXIS_HEIGHT + (gantt.rowHeight ?? 52) * gantt.rows.length,
    )
  )
    return
  const now = Math.min(canvas.time, gantt.to)
  const height = box.height - AXIS_HEIGHT
  const rows = keep(
    gantt.rows,
    height / 12,
    ({ label, bars }) =>
      highlights.ofName(label).length > 0 ||
      bars.some((bar) => highlights.of(bar.label, label).length > 0),
  )
  const left = labelColumn(
    canvas,
    [...rows.map(({ label }) => label), ...compared].map((label) => canvas.live.longest(label)),
  )
  const pitch = Math.min(WIDEST_PITCH, height / rows.length)
  const thickness = Math.min(THICKEST_BAR, pitch * 0.72)
  const x = drawTimeAxis(canvas, gantt.from, gantt.to, left, gantt.origin)
  drawRowLabels(canvas, rows, gantt.rows, (i) => box.y + (i + 0.5) * pitch, left, pitch)
  const bars = rows.flatMap((row, i) => {
    const y = box.y + (i + 0.5) * pitch
    sketch.line([box.x + left, y], [box.x + box.width, y], { stroke: 'line' })
    const visible = row.bars.filter(({ from, to }) => from <= now && to >= gantt.from)
    const starts = visible.map(({ from }) => from).sort((a, b) => a - b)
    // A bar ends at its true time, unless it has to leave a gap before the next one or the cursor.
    const rightOf = (to: number): number => {
      const next = starts[countWhile(starts, (from) => from < to)] ?? now
      return Math.min(x(to), x(next) - BAR_GAP)
    }
    return visible.map(({ from, to, label, alias = '', tone = 'strong', part }) => ({
      label: part === 'strip' ? '' : label,
      tone,
      isCarried: from < gantt.from,
      matches: [label, alias].flatMap((each) => highlights.of(each, row.label)),
      place: {
        x: x(from),
        width: Math.max(3, rightOf(to) - x(from)),
        ...extentOf(part, y, thickness),
      },
    }))
  })
  drawGanttBars(canvas, bars, pitch, { ...box, x: box.x + left, width: box.width - left })
  placeRows(canvas, { ...gantt, rows }, pitch, x)
  for (const marker of markers)
    drawMarker(canvas, marker, [x(marker.at), box.y + height], [x(marker.at), box.y])
  sketch.drawn.push({ ...gantt, rows, markers, to: now })
  noteOmitted(canvas, rows.length, gantt.rows.length, 'rows')
}

/** Stations too close for a label each share one: `S1–S6`. */
function clustersOf(
  stations: SpaceTime['stations'],
  y: (metre: number) => number,
): { metre: number; label: string; names: string[] }[] {
  const clusters: { metre: number; members: { name: string }[] }[] = []
  for (const { label, metre } of stations) {
    const near = clusters.find((cluster) => Math.abs(y(cluster.metre) - y(metre)) < 18)
    if (near) near.members.push({ name: label })
    else clusters.push({ metre, members: [{ name: label }] })
  }
  return clusters.map(({ metre, members }) => ({
    metre,
    label: rangeName(members),
    names: members.map(({ name }) => name),
  }))
}

function addLanes(
  canvas: Canvas,
  { from, to, stations }: Pick<SpaceTime, 'from' | 'to' | 'stations'>,
  x: (time: number) => number,
  y: (metre: number) => number,
): void {
  const { sketch } = canvas
  sketch.isToScale = true
  sketch.lanes = stations.map(({ label, metre }) => ({
    name: label,
    machine: canvas.live.machineOf(label)?.name,
    y: y(metre),
    left: x(from),
  }))
  const ends = [from, to].map((time) => ({ x: x(time), time }))
  sketch.timeScaleOf = () =>
    proportionalScale(ends, (_, time) => (time >= from && time <= to ? x(time) : undefined))
  sketch.pointAt = (machine, _, time) => {
    const station = stations.find(({ label }) => canvas.live.machineOf(label)?.name === machine)
    return station && time >= from && time <= to ? [x(time), y(station.metre)] : undefined
  }
}

function drawCut(canvas: Canvas, left: number, right: number, y: number): void {
  canvas.sketch.line([left, y], [right, y], { stroke: 'loss', weight: 3, dashed: true })
  labelNear(canvas, [left, y], 'cable cut', 'loss', [], SIDES)
}

const DOT = 9
/** A dot that another would hide is larger by this, so that it shows as a ring. */
const RING = 7

const distance = ([x, y]: Point, [otherX, otherY]: Point): number =>
  Math.hypot(x - otherX, y - otherY)

/** A label stands where its own dot is the nearest, or else a line ties it to that dot. */
function drawMarks(
  { sketch, highlights }: Canvas,
  marks: readonly (SpaceTime['marks'][number] & { point: Point; station: string | undefined })[],
): void {
  for (const [i, { point, tone }] of marks.entries()) {
    const covering = marks.slice(i + 1).filter((each) => distance(each.point, point) < DOT / 2)
    const size = DOT + (covering.some((each) => each.tone !== tone) ? RING : 0)
    const paint = { fill: TONES[tone].stroke, stroke: 'surface' }
    sketch.rect(boxAround(point, size, size), paint, Math.floor(size / 2))
  }
  for (const { point, label, tone, station } of marks) {
    const others = marks.filter((each) => distance(each.point, point) >= DOT)
    const isNearest = (place: Box): boolean =>
      others.every(
        (each) => distance(each.point, centreOf(place)) > distance(point, centreOf(place)),
      )
    const places = placesNear(point, label, SIDES.slice(2))
    const place = sketch.firstFree(places.filter(isNearest)) ?? sketch.firstFree(places)
    if (!place) continue
    if (!isNearest(place)) sketch.line(point, centreOf(place), { stroke: TONES[tone].stroke })
    sketch.label(place, label, tone, highlights.of(label, station))
  }
}

export function drawSpaceTime(
  canvas: Canvas,
  { from, to, metres, stations, signals, marks, cuts = [] }: SpaceTime,
): void {
  const { sketch, box, highlights } = canvas
  if (canvas.lacks(580, 240)) return
  const now = Math.min(canvas.time, to)
  const y = scaleLinear([0, metres], [box.y + 12, box.y + box.height - AXIS_HEIGHT - 12])
  const clusters = clustersOf(stations, y)
  const left = labelColumn(
    canvas,
    clusters.map(({ label }) => label),
  )
  const x = drawTimeAxis(canvas, from, to, left)
  addLanes(canvas, { from, to, stations }, x, y)
  const regions = new Map<string, { corners: Region; tone: Tone; size: number }>()
  const collisions: Region[] = []
  for (const { polygon, label, tone } of signals) {
    const corners = clipPolygon(polygon, from, now).flatMap((value, i, all): Point[] =>
      i % 2 ? [] : [[x(value), y(all[i + 1] ?? 0)]],
    )
    if (corners.length < 3) continue
    sketch.path(`${pathThrough(...corners)}Z`, TONES[tone])
    if (tone === 'loss') collisions.push(corners)
    const size = Math.round(areaOf(corners.flat()))
    if (label && size >= (regions.get(label)?.size ?? 0))
      regions.set(label, { corners, tone, size })
  }
  for (const { metre } of stations)
    sketch.line([box.x + left, y(metre)], [box.x + box.width, y(metre)], {
      stroke: 'edge',
      weight: 1,
    })
  for (const { label, metre, names } of clusters)
    drawRowLabel(canvas, label, y(metre), left, 20, names)
  for (const cut of cuts)
    drawCut(canvas, x(Math.max(from, cut.from)), x(Math.min(now, cut.to)), y(cut.metre))
  const visible = marks.filter(({ time }) => time >= from && time <= now).reverse()
  drawMarks(
    canvas,
    visible.map((mark) => ({
      ...mark,
      point: [x(mark.time), y(mark.metre)],
      station: stations.find(({ metre }) => metre === mark.metre)?.label,
    })),
  )
  sketch.drawn.push({ type: 'space-time', from, to: now, metres, stations, signals, marks, cuts })
  for (const [label, { corners, tone }] of regions) {
    const centre = labelPoint(corners, tone === 'loss' ? [] : collisions, textWidth(label, 13))
    labelNear(canvas, centre, label, tone, highlights.of(label), [
      [0, 0],
      [0, 1],
      [0, -1],
      ...SIDES,
    ])
  }
}
