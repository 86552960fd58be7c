/** The sequence diagram: lanes, phases, partitions and the playhead around the items in view. */
import { scaleLinear } from 'd3-scale'
import type { LessonNode } from '../../../analysis/lesson/model.ts'
import { labelAt } from '../../../analysis/lesson/repeats.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { count } from '../../../analysis/numbers.ts'
import { countWhile } from '../../../trace/search.ts'
import { rangeName } from '../alike.ts'
import type { Moment } from '../moment.ts'
import { clamp, type Sketch } from '../sketch.ts'
import { fits, textWidth, widest } from '../text.ts'
import { drawItems, type Frame } from './items.ts'
import { foldLanes, type Lane } from './lanes.ts'
import type { Grid } from './spacing.ts'
import { chooseWindow, type SequenceWindow } from './window.ts'

export const LANE_PITCH = 36
const WIDEST_PITCH = 150
const MARGIN = 12
const PHASE_BAR = 32
const FOOTER = 18
const LANE_END = 22

function lanesFor({ model, highlights, highlighted }: Moment, height: number): Lane[] {
  const involved = new Set(
    [...highlighted.values()]
      .flat()
      .flatMap(({ node, arrivals }) => (arrivals.length === 1 ? [node, arrivals[0]?.to] : [node])),
  )
  const isWanted = (node: LessonNode): boolean =>
    involved.has(node) || highlights.ofName(node.name).length > 0
  return foldLanes(model, Math.max(2, Math.floor(height / LANE_PITCH) + 1), isWanted)
}

/** `client`, or for a shared lane `5 clients`. */
function roleOf(lane: Lane, prefix: number, room: number): string {
  const [role = '', ...others] = lane.map(({ roles }) => latest(roles, prefix)?.text ?? '')
  if (others.length === 0) return role
  const isRegular = /[^sxyh]$/.test(role) && others.every((other) => other === role)
  const counted = count(lane.length, role)
  return isRegular && fits(counted, room) ? counted : count(lane.length, 'lane')
}

function drawLanes(
  sketch: Sketch,
  { model, prefix, highlights }: Moment,
  frame: Frame,
  lanes: readonly Lane[],
): void {
  const room = frame.x(0) - MARGIN - 6
  lanes.forEach((lane, i) => {
    const y = frame.y(2 * i)
    for (const dy of lane.length > 1 ? [-2, 2] : [0])
      sketch.line([frame.x(0), y + dy], [sketch.width - MARGIN, y + dy], { stroke: 'line-strong' })
    const role = roleOf(lane, prefix, room)
    const hasRole = role !== '' && fits(role, room)
    const matches = lane
      .filter((node) => !model.cards.includes(node))
      .flatMap(({ name }) => highlights.ofName(name))
    sketch.highlight({ x: MARGIN - 4, y: y - 17, width: room + 7, height: 34 }, matches)
    sketch.text([MARGIN, hasRole ? y - 7 : y], rangeName(lane), { size: 16, bold: true, room })
    if (hasRole) sketch.text([MARGIN, y + 9], role, { size: 13, ink: 'ink-2', room })
  })
}

/** Where a record falls among the events in view. */
function xOf({ ticks }: SequenceWindow, frame: Frame, record: number): number {
  const passed = countWhile(ticks, ({ at }) => at < record)
  const next = ticks[passed]
  return passed === 0
    ? frame.x(0)
    : Math.min(frame.playhead, next ? frame.x(next.x) - 4 : frame.playhead)
}

function drawPhases(
  sketch: Sketch,
  { model, prefix, highlights }: Moment,
  frame: Frame,
  window: SequenceWindow,
): void {
  const begun = countWhile(
    model.phases,
    ({ at }) => at < Math.min(Math.max(1, prefix), window.until),
  )
  let right = sketch.width - MARGIN
  for (const [i, { at, text }] of model.phases
    .slice(Math.max(0, begun - 24), begun)
    .reverse()
    .entries()) {
    const matches = highlights.of(text)
    // The current phase is always named, even if it has only just begun.
    const least = text && (i === 0 || matches.length > 0) ? textWidth(text, 12) + 10 : 0
    const x = Math.max(MARGIN, Math.min(xOf(window, frame, at), right - least))
    const label = [text, text.split(':')[0] ?? ''].find((each) => fits(each, right - x - 8)) ?? ''
    if (label) sketch.chip({ x, y: 8, width: right - x, height: 24 }, label, 'muted', matches)
    if (i === 0) sketch.description = text
    right = x - 4
    if (right < frame.x(0)) return
  }
}

function drawPartitions(
  sketch: Sketch,
  { model, prefix }: Moment,
  frame: Frame,
  window: SequenceWindow,
  lanes: readonly Lane[],
): void {
  // Only on a single bus does a cut divide the lanes in two.
  if (model.setup.networks) return
  for (const { at, end, metre } of model.partitions) {
    if (at >= Math.min(prefix, window.until)) continue
    const sides = lanes.map((lane) => lane.every((node) => node.metre < metre))
    const right = end < prefix ? xOf(window, frame, end) : sketch.width - MARGIN
    for (let i = 1; i < lanes.length; i++) {
      const y = frame.y(2 * i - 1)
      if (sides[i] !== sides[i - 1])
        sketch.line([xOf(window, frame, at), y], [right, y], {
          stroke: 'loss',
          weight: 3,
          dashed: true,
        })
    }
  }
}

function drawFooter(
  sketch: Sketch,
  { model, prefix }: Moment,
  frame: Frame,
  window: SequenceWindow,
): void {
  const y = sketch.height - FOOTER / 2 - 2
  const firstAt = model.items.all[window.first]?.at ?? window.until
  const older = window.slots.filter(({ item }) => item.at < firstAt)
  const omitted = window.first - older.length
  const style = { size: 12, ink: 'ink-3', room: sketch.width / 2 - MARGIN }
  if (omitted > 0) sketch.text([MARGIN, y], `‹ ${count(omitted, 'earlier event')}`, style)
  sketch.text(
    [sketch.width - MARGIN, y],
    window.until < prefix ? 'later events ›' : 'in order, not to scale',
    { ...style, anchor: 'end' },
  )
  // A break on every lane shows that events are left out after an older, highlighted one.
  if (omitted === 0 || older.every(({ item }) => item.end >= firstAt)) return
  const x = xOf(window, frame, firstAt) - 6
  for (let lane = 0; lane < frame.lanes; lane++)
    sketch.path(`M${x - 5} ${frame.y(2 * lane) + 7}l5 -14m0 14l5 -14`, { stroke: 'ink-3' })
}

function playheadOf({ model, prefix, position }: Moment, { ticks, width }: SequenceWindow): number {
  const passed = countWhile(ticks, ({ at }) => at < prefix)
  const [last, next] = [ticks[passed - 1], ticks[passed]]
  if (!last || !next) return last ? width : 0
  const positions = [last, next].map(
    ({ at }) => countWhile(model.events, (event) => event < at) + 1,
  )
  return scaleLinear(positions, [last.reach, Math.max(last.reach, next.x)]).clamp(true)(position)
}

export function drawSequence(sketch: Sketch, moment: Moment, back: number): void {
  const top = (moment.model.phases.length > 0 ? PHASE_BAR : 0) + LANE_END
  const height = sketch.height - top - FOOTER - LANE_END
  const lanes = lanesFor(moment, height)
  const pitch = clamp(height / Math.max(1, lanes.length - 0.8), LANE_PITCH, WIDEST_PITCH)
  const firstY = top + (height - pitch * (lanes.length - 1)) / 2
  const isNarrow = sketch.width < 600
  const roles = isNarrow ? [] : lanes.flatMap(([node]) => node?.roles.map(({ text }) => text) ?? [])
  const left =
    MARGIN +
    8 +
    Math.min(
      sketch.width / 4,
      Math.max(widest(lanes.map(rangeName), isNarrow ? 13 : 16), widest(roles, 12)),
    )
  const index = new Map(lanes.flatMap((lane, i) => lane.map((node) => [node, i] as const)))
  const shared = new Set(lanes.filter((lane) => lane.length > 1).flat())
  const grid: Grid = {
    lanes: lanes.length,
    width: sketch.width - left - MARGIN - 8,
    textSize: isNarrow || pitch < 42 ? 12 : 14,
    laneOf: (node) => index.get(node) ?? 0,
    timeOf: (record) => moment.model.trace.time(record),
    labelOf: (item, prefix) =>
      `${item.type !== 'message' && shared.has(item.node) ? `${item.node.name}: ` : ''}${labelAt(item, prefix)}`,
  }
  const window = chooseWindow(moment, grid, back)
  const x = scaleLinear([0, Math.max(window.width, grid.width / 1.7)], [left, left + grid.width])
  const frame: Frame = {
    ...grid,
    pitch,
    x,
    y: (band) => firstY + (band * pitch) / 2,
    playhead: x(playheadOf(moment, window)) + 4,
  }
  drawLanes(sketch, moment, frame, lanes)
  drawPhases(sketch, moment, frame, window)
  drawPartitions(sketch, moment, frame, window, lanes)
  drawFooter(sketch, moment, frame, window)
  if (window.until >= moment.prefix)
    sketch.line([frame.playhead, top - 16], [frame.playhead, top + height + 16], {
      stroke: 'ink',
      weight: 2,
    })
  drawItems(sketch, moment, frame, window.slots)
}
