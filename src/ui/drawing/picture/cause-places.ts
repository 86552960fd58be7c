/** Finds a place for the number of each cause: on its arrow, beside its label or event, or for a fault at its machine. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { clamp } from '../../../base/arithmetic.ts'
import { instantsOnLane } from './figures/event-instants.ts'
import type { CauseMark, PictureRun } from './moment.ts'
import type { Panel } from './scene.ts'
import { FOOTER } from './sequence/layout.ts'
import {
  type Box,
  boxAround,
  centreOf,
  cornersOf,
  distanceTo,
  distanceToLine,
  growBox,
  overlap,
  type Point,
  type Sketch,
} from './sketch.ts'

export const CAUSE_RADIUS = 11
/** The first places around a box are beside it, and the later ones at its corners or farther away. */
const SIDES = 4
/** Beyond this many radii, a number no longer seems to belong to its event. */
const NEAR = 3.5
/** The places along a row, in steps from an instant. */
const ROW_STEPS = [0, -1, 1, -2, 2, 3, 4]
const TOUCHING_STEPS = [0, -0.4, 0.4, -0.8, 0.8]
const FARTHER_STEPS = [1.5, 2, 2.5, 3, 4, 5].flatMap((step) => [step, -step])
/** In rows this many radii apart, a number above or below a label is still nearest to its own. */
const ROOMY_ROW = 4.5
/** The width of a short label. */
const LABEL_RADII = 7
/** The places around an event, in degrees clockwise from its right. */
const EVENT_ANGLES = [140, 40, 220, 320, 180, 0]

export interface CausePlace {
  readonly cause: CauseMark
  /** In the coordinates of the whole picture. */
  readonly at: Point
  /** On an axis to scale, where its instant is, if the number had to stand aside. */
  readonly instantX?: number | undefined
}

function boxOf(
  { tips, targets, standIns }: Sketch,
  record: number,
  cause: CauseMark,
): Box | undefined {
  const find = (at: number): Box | undefined => {
    // The edge of the range is not where a bar begins, so a number there would give its cause a wrong time.
    const own = targets.filter((each) => each.record === at && !each.bar?.beginsEarlier)
    // A crash is drawn on every lane of its machine, and numbered on the first.
    const named = own.find(({ label }) => label === cause.label)
    const target = named ?? own.find(({ label }) => label === own.at(-1)?.label)
    const point = named?.type === 'event' ? named.start : (tips.get(at) ?? target?.start)
    return point ? boxAround(point, 12, 12) : target?.box
  }
  return find(record) ?? find(standIns.get(record) ?? record)
}

/** A chart, or a session's diagram, may draw nothing for a cause but still have a place for its instant. */
function instantOf(
  { pointAt }: Sketch,
  { machine, records: [record] }: CauseMark,
  model?: LessonModel,
): Box | undefined {
  if (!model || !machine || record === undefined) return undefined
  const point = pointAt?.(machine, record, model.trace.time(record))
  return point && boxAround(point, 0, 0)
}

/** In a figure of events, the one that happens on the cause's machine at its instant. */
function eventOf(
  sketch: Sketch,
  { machine, at }: CauseMark,
  model?: LessonModel,
  step?: PictureRun['step'],
): Box | undefined {
  const own = sketch.laneEvents.filter((each) => machine && each.machine === machine)
  if (!model || !own[0]) return undefined
  const instant = instantsOnLane({ model, step }, sketch, own[0].lane).find(
    ({ time }) => time === model.trace.time(at),
  )
  return own.find(({ x }) => x === instant?.x)?.box
}

/**
 * Diagrams come after the machines, and are preferred to them. A fault that no diagram draws goes to its machine on the stage,
 * because in a chart it would seem to have another time.
 */
function anchorOf(
  panels: readonly Panel[],
  cause: CauseMark,
  model?: LessonModel,
  step?: PictureRun['step'],
): Anchor | undefined {
  const byRecord = cause.records.map((record) => (sketch: Sketch) => boxOf(sketch, record, cause))
  const byEvent = (sketch: Sketch): Box | undefined => eventOf(sketch, cause, model, step)
  const byMachine = ({ targets }: Sketch): Box | undefined =>
    targets.find(
      ({ type, entity }) => cause.isFault && type === 'machine' && entity === cause.machine,
    )?.box
  const searches = [
    // A fault that strikes a message as it is sent belongs to the arrow, and not to the sender's event.
    ...(cause.isFault ? [...byRecord, byEvent] : [byEvent, ...byRecord]),
    (sketch: Sketch) => instantOf(sketch, cause, model),
    (sketch: Sketch) => (cause.sending ? boxOf(sketch, cause.sending, cause) : undefined),
    byMachine,
  ]
  // Beside a history, a number whose event has scrolled out of view goes with it.
  const timed = panels.filter(({ sketch }) => sketch.isHistory)
  for (const search of searches)
    for (const panel of timed[0] ? timed : search === byMachine ? panels : panels.toReversed()) {
      const box = search(panel.sketch)
      if (box) return [panel, box]
    }
  return undefined
}

type Anchor = [Panel, Box]

/** A late message may arrive after later causes. Its number then goes to the start of its arrow. */
function beforeLater(
  [panel, box]: Anchor,
  cause: CauseMark,
  later: readonly (Anchor | undefined)[],
): Anchor {
  const isEvent = panel.sketch.laneEvents.some((each) => each.box === box)
  const isLate =
    !isEvent && later.some((each) => each?.[0] === panel && each[1].x + each[1].width < box.x)
  const start = isLate && boxOf(panel.sketch, cause.records.at(-1) ?? -1, cause)
  return [panel, start && start.x < box.x ? start : box]
}

/** In a bracket a later round may precede an earlier one. Its number then goes to the bracket's count. */
function anchorsOf(
  panels: readonly Panel[],
  causes: readonly CauseMark[],
  model?: LessonModel,
  step?: PictureRun['step'],
): (Anchor | undefined)[] {
  let previous: Anchor | undefined
  // An arrow has room for one number, and its own cause comes first.
  const isTaken = ({ sending }: CauseMark): boolean =>
    causes.some(({ records }) => sending !== undefined && records.includes(sending))
  const all = causes.map((cause) =>
    anchorOf(panels, isTaken(cause) ? { ...cause, sending: undefined } : cause, model, step),
  )
  return causes.map((cause, i) => {
    const anchor = all[i] && beforeLater(all[i], cause, all.slice(i + 1))
    if (!anchor) return undefined
    const [panel, box] = anchor
    const isBefore = previous?.[0] === panel && box.x + box.width < previous[1].x
    const count = isBefore && panel.sketch.laterRounds.get(cause.records[0] ?? -1)
    previous = count ? [panel, count] : anchor
    return previous
  })
}

/** Evenly spaced, from touching the box to about two numbers away. */
const RINGS = 7

function candidatesAround(box: Box, radius: number): Point[] {
  const [x, y] = centreOf(box)
  return Array.from({ length: RINGS }).flatMap((_, ring): Point[] => {
    const gap = radius + 1 + ring * 0.7 * radius
    const [left, right] = [box.x - gap, box.x + box.width + gap]
    const [top, bottom] = [box.y - gap, box.y + box.height + gap]
    const start = Math.min(x, box.x + radius)
    return [
      [start, top],
      [left, y],
      [right, y],
      [start, bottom],
      [left, top],
      [right, top],
      [left, bottom],
      [right, bottom],
      // Between close rows, a small shift clears the label of an arrow that leaves beside the box.
      ...[right, left].flatMap((each): Point[] => [
        [each, y - radius / 2],
        [each, y + radius / 2],
      ]),
      // A wide label has further places along its edges.
      ...(box.width > 4 * radius ? [x, box.x + box.width - radius] : []).flatMap(
        (each): Point[] => [
          [each, top],
          [each, bottom],
        ],
      ),
    ]
  })
}

/** The corners come first, because the label and the mark of a call are straight above and below the event. */
function candidatesAtEvent({ laneEvents, tips }: Sketch, box: Box, radius: number): Point[] {
  const [x, y] = centreOf(box)
  const around = [1, 2.5, 4].flatMap((gap) =>
    EVENT_ANGLES.map((degrees): Point => {
      const angle = (degrees * Math.PI) / 180
      return [
        x + Math.cos(angle) * (box.width / 2 + gap * radius),
        y + Math.sin(angle) * (box.height / 2 + gap * radius),
      ]
    }),
  )
  const own = around.filter((point) =>
    laneEvents.every(
      (other) => other.box === box || distanceTo(other.box, point) > distanceTo(box, point) + 2,
    ),
  )
  const hidesTip = ([px, py]: Point): boolean =>
    [...tips.values()].some(([tx, ty]) => Math.hypot(px - tx, py - ty) < radius + 8)
  return [...own.filter((point) => !hidesTip(point)), ...own.filter(hidesTip)]
}

const alongRow = ([x, y]: Point, steps: readonly number[], radius: number): Point[] =>
  steps.map((step) => [x + step * 1.2 * radius, y])

/** A cause's instant on the nearest row of its machine, and then the places around it. It is undefined if the cause or the sketch has no machines. */
function candidatesOnRow(
  { rows }: Sketch,
  { machine }: CauseMark,
  box: Box,
  radius: number,
): Point[] | undefined {
  if (!machine || !rows.some((row) => row.machine)) return undefined
  const [x, y] = centreOf(box)
  const [own] = rows
    .filter((row) => row.machine === machine)
    .sort((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))
  if (!own) return []
  const instant: Point = [box.width > 2 * radius ? box.x : x, own.y]
  const isRoomy = rows.every((row) => row === own || Math.abs(row.y - own.y) > ROOMY_ROW * radius)
  return [
    ...alongRow(instant, TOUCHING_STEPS, radius),
    ...(isRoomy ? [-2, 2] : []).map((up): Point => [instant[0], own.y + up * radius]),
    ...alongRow(instant, FARTHER_STEPS, radius),
  ]
}

/** Where machines stand close together, a number beside one would seem to belong to its neighbor. */
function candidatesAt(sketch: Sketch, box: Box, radius: number): Point[] {
  const { targets, isHistory, laneEvents } = sketch
  if (laneEvents.some((each) => each.box === box)) return candidatesAtEvent(sketch, box, radius)
  const around = candidatesAround(box, radius)
  // The number of an instant stays on its row if it can.
  if (box.width === 0) return [...alongRow([box.x, box.y], ROW_STEPS, radius), ...around]
  const machines = targets.filter(({ type }) => type === 'machine')
  const own = machines.find((each) => each.box === box)
  const covers = (point: Point): boolean =>
    machines.some((other) => distanceTo(other.box, point) < radius)
  // The number of a mark must not seem to belong to a message's label, or away from its mark to an arrow.
  const isMark = isHistory && targets.some((each) => each.type === 'event' && each.box === box)
  const messages = isMark ? targets.filter(({ type }) => type === 'message') : []
  const arrows = messages.flatMap(({ path = '' }) => cornersOf(path))
  const isOnArrow = (point: Point): boolean =>
    arrows.some(([from, to]) => from && to && distanceToLine([from, to], point) < radius)
  const misleads = (point: Point): boolean =>
    covers(point) ||
    messages.some((label) => distanceTo(label.box, point) < radius + 3) ||
    (distanceTo(box, point) > radius + 2 && isOnArrow(point))
  if (!own) return [...around.filter((point) => !misleads(point)), ...around.filter(misleads)]
  const isClear = (point: Point): boolean =>
    machines.every(
      (other) =>
        other.entity === own.entity || distanceTo(other.box, point) > distanceTo(box, point) + 2,
    )
  const [right, bottom] = [box.x + box.width - radius, box.y + box.height]
  const inside = [bottom - radius, box.y + radius, bottom].map((y): Point => [right, y])
  const all = [...around.slice(0, SIDES), ...inside, ...around.slice(SIDES)]
  return [...all.filter(isClear), ...all.filter((point) => !isClear(point))]
}

/** A number that covers another machine's line, or has moved from its event towards one, would seem to be that machine's. */
function isOnOtherLane({ lanes }: Sketch, box: Box, [, y]: Point, radius: number): boolean {
  const own = lanes.find((lane) => lane.y >= box.y && lane.y <= box.y + box.height)
  if (!own) return false
  const touchesEvent = distanceTo(box, [box.x, y]) <= radius + 2
  const least = Math.min(Math.abs(own.y - y), touchesEvent ? radius : Infinity)
  return lanes.some((lane) => Math.abs(lane.y - y) < least)
}

/** Whether a place is nearest to the row on which the cause is drawn, and has not moved on from an instant past later arrows. */
function isTrueOf({ rows, tips }: Sketch, cause: CauseMark, box: Box, [x, y]: Point): boolean {
  if (box.width === 0 && x > box.x + 1.5 * CAUSE_RADIUS) return false
  const machinesAt = (level: number): (string | undefined)[] => {
    const least = Math.min(...rows.map((row) => Math.abs(row.y - level)))
    return rows.filter((row) => Math.abs(row.y - level) === least).map((row) => row.machine)
  }
  // A loss belongs to its sender, but its cross stands at the other end of the arrow.
  const tip = tips.get(cause.records[0] ?? -1)
  const own = [cause.machine, ...(tip && distanceTo(box, tip) === 0 ? machinesAt(tip[1]) : [])]
  return !cause.machine || machinesAt(y).some((machine) => own.includes(machine))
}

/** The first place that covers no label, and if possible leaves room for the `later` numbers of its row. */
function placeOnRow(
  sketch: Sketch,
  places: readonly Box[],
  later: readonly (Anchor | undefined)[],
  radius: number,
): Box | undefined {
  const lastX = sketch.width - (LABEL_RADII + 2.4 * later.length) * radius
  const early = places.filter(({ x }) => !later[0] || x <= Math.min(later[0][1].x, lastX))
  // Among thin rows, a number may touch the labels of the next.
  const isFreeInRow = (place: Box): boolean =>
    !!sketch.firstFree([boxAround(centreOf(place), 2 * radius, radius)])
  return sketch.firstFree(early) ?? [...early, ...places].find(isFreeInRow)
}

export function placeCauses(
  panels: readonly Panel[],
  causes: readonly CauseMark[],
  model?: LessonModel,
  step?: PictureRun['step'],
): CausePlace[] {
  const taken = new Map<Panel, Box[]>()
  const latest = new Map<Panel, number>()
  const lastOnRow = new Map<string | undefined, number>()
  const anchors = anchorsOf(panels, causes, model, step)
  return causes.flatMap((cause, i): CausePlace[] => {
    const [panel, box] = anchors[i] ?? []
    if (!panel || !box) return []
    const { sketch, scale } = panel
    const radius = CAUSE_RADIUS / scale
    const boxAt = (point: Point): Box => boxAround(point, 2 * radius, 2 * radius)
    const others = taken.get(panel) ?? sketch.signs
    // A session's diagram leaves out most events, so only a number's row and order tell where it belongs.
    const hasCloseLanes = sketch.rows.length > 0 && sketch.lanes.length > 0
    const onRow = hasCloseLanes ? undefined : candidatesOnRow(sketch, cause, box, radius)
    const free = (onRow ?? candidatesAt(sketch, box, radius))
      .filter((point) => point[0] <= sketch.playhead && !isOnOtherLane(sketch, box, point, radius))
      // A history's footer holds its buttons and the note on the scale.
      .filter(([, y]) => !sketch.isHistory || y <= sketch.height - FOOTER)
      .filter((point) => !hasCloseLanes || isTrueOf(sketch, cause, box, point))
      .map(([x, y]) =>
        boxAt([clamp(x, radius, sketch.width - radius), clamp(y, radius, sketch.height - radius)]),
      )
      .filter((place) => !others.some((other) => overlap(other, place)))
      // The numbers of one machine read from left to right.
      .filter(({ x }) => !onRow || x >= (lastOnRow.get(cause.machine) ?? 0))
    // Where time runs to the right, a number stands between its neighbours.
    const rights = anchors
      .slice(i + 1)
      .flatMap((each) => (each?.[0] === panel ? each[1].x + each[1].width : []))
    const least = (latest.get(panel) ?? radius / 2) - radius / 2
    const after = free.filter(({ x }) => !sketch.pointAt || x >= least)
    const between = after.filter(({ x }) => !sketch.pointAt || x <= Math.min(...rights))
    // In a diagram, the user's entry lies just before the message that it causes.
    const isEntry = cause.isFault && box.width === 0 && !sketch.isHistory
    const before = between.filter(
      (each) => isEntry && Math.abs(centreOf(each)[1] - box.y) < 1 && centreOf(each)[0] <= box.x,
    )
    // Standing beside its event matters more than standing in order, except on an axis to scale.
    const ordered = [...between, ...after, ...(hasCloseLanes || sketch.isToScale ? [] : free)]
    const near = ordered.filter((each) => distanceTo(box, centreOf(each)) <= NEAR * radius)
    const later = anchors.filter((each, n) => n > i && each && causes[n]?.machine === cause.machine)
    const covering = cause.isFault ? ordered[0] : undefined
    const place = onRow
      ? (placeOnRow(sketch, free, later, radius) ?? (cause.isFault ? free[0] : undefined))
      : (sketch.firstFree(before) ??
        before[0] ??
        sketch.firstFree([...near, ...ordered]) ??
        (hasCloseLanes ? covering : (free[0] ?? boxAt([Math.min(box.x, sketch.playhead), box.y]))))
    // A number that has no place on its own row is left out. Only a fault's may cover a label.
    if (!place) return []
    latest.set(panel, place.x)
    if (onRow) lastOnRow.set(cause.machine, place.x)
    taken.set(panel, [...others, growBox(place, radius / 4)])
    const [x, y] = centreOf(place)
    const [instant = x] = onRow?.[0] ?? []
    const instantX = Math.abs(instant - x) > radius ? panel.x + instant * scale : undefined
    return [{ cause, at: [panel.x + x * scale, panel.y + y * scale], instantX }]
  })
}
