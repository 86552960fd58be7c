/** The sequence diagram: lanes, phases, partitions and the playhead around the items in view. */

import { chartKindOf } from '../../../../analysis/lesson/chart-kind.ts'
import { capital } from '../../../../analysis/wording/names.ts'
import { count } from '../../../../analysis/wording/numbers.ts'
import { countWhile } from '../../../../base/search.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { drawFootnote, FOOTNOTE_WIDTH, PRINTED_SIZE } from '../footnote.ts'
import { forLayout, type Moment } from '../moment.ts'
import { boxAround, overlap, type Sketch } from '../sketch.ts'
import { fits, NOTE_TYPE, textWidth } from '../text.ts'
import { withFixedRows } from './fixed-rows.ts'
import { openingOf } from './gaps.ts'
import type { Grid } from './grid.ts'
import { BUTTON_WIDTH, drawHistoryControls } from './history-controls.ts'
import { drawItems } from './items.ts'
import { type Lane, laneName } from './lanes.ts'
import { FOOTER, type Layout, layoutOf, MARGIN } from './layout.ts'
import { drawPartitions } from './partitions.ts'
import { bandsAt, drawPhases, xAmong, xBetween } from './phases.ts'
import { playheadOf } from './playhead.ts'
import { roleBefore } from './roles.ts'
import { drawTimeAxis, timeText, xAtTime } from './time-axis.ts'
import { timeScaleOfDiagram } from './time-scale.ts'
import { drawRibbons, ribbonsOf } from './transfers.ts'
import { drawWaits, endedWaits } from './waits.ts'
import { writeBoxOf } from './writes.ts'

interface Frame extends Layout {
  readonly playhead: number
}

/** `client`, or for a shared lane `5 clients`. */
function roleOf(lane: Lane, moment: Moment, room: number): string {
  const [role = '', ...others] = lane.map((node) => roleBefore(moment, node, moment.prefix))
  if (others.length === 0) return role
  const isRegular = /[^sxyh]$/.test(role) && others.every((other) => other === role)
  const counted = count(lane.length, role)
  return isRegular && fits(counted, room) ? counted : count(lane.length, 'lane')
}

export function drawLanes(sketch: Sketch, moment: Moment, grid: Grid): void {
  const { model, highlights, show } = moment
  const room = grid.left - MARGIN - 6
  grid.all.forEach((lane, i) => {
    const y = grid.y(2 * i)
    const isThin = grid.thin.has(lane)
    const isTrack = lane[0]?.isTrack
    for (const dy of isTrack ? [] : lane.length > 1 ? [-2, 2] : [0])
      sketch.line([grid.left, y + dy], [sketch.width - MARGIN, y + dy], {
        stroke: isThin ? 'line' : 'line-strong',
      })
    const role = isThin || grid.isCompact ? '' : roleOf(lane, moment, room)
    const hasRole = role !== '' && fits(role, room)
    const matches = lane
      .filter((node) => show.cards === false || !model.cards.includes(node))
      .flatMap(({ name }) => highlights.ofName(name))
    sketch.highlight({ x: MARGIN - 4, y: y - 17, width: room + 7, height: 34 }, matches)
    const style = isThin
      ? { size: 13, ink: 'ink-3' }
      : { size: 16, bold: true, ink: isTrack ? 'ink-2' : 'ink' }
    const name = laneName(lane)
    sketch.drawn.push({ type: 'lane', name, role: hasRole ? role : '' })
    sketch.text([MARGIN, hasRole ? y - 8 : y], name, { ...style, room })
    if (hasRole) sketch.text([MARGIN, y + 9], role, { size: NOTE_TYPE, ink: 'ink-2', room })
  })
}

/** Where a record falls among the events in view. */
function xOf(frame: Frame, record: number): number {
  const { grid, axis, playhead } = frame
  if (axis) return xAtTime(axis, grid, grid.timeOf(record))
  return Math.min(playhead, xAmong(frame, grid, record) ?? playhead)
}

/** `3 more machines are not shown`. */
function hiddenNote({ model }: Moment, { grid, skips }: Layout, omits: boolean): string {
  const hasOthers = model.hidden?.items || omits || skips
  const lanes = [...(model.hidden?.lanes ?? []), ...grid.dropped]
  const noun = lanes.every(({ id }) => !/[./]/.test(id)) ? 'more machine' : 'more lane'
  const hidden = [
    ...(lanes.length > 0 ? [count(lanes.length, noun)] : []),
    ...(hasOthers ? ['other events'] : []),
  ].join(' and ')
  const verb = lanes.length === 1 && !hasOthers ? 'is' : 'are'
  return hidden && `${hidden} ${verb} not shown`
}

/** A break shows that events of its lane are left out. It stands after a label that it would cross. */
function drawBreak(sketch: Sketch, { grid }: Frame, x: number, nodes: Lane): void {
  for (const [i, lane] of grid.all.entries()) {
    if (!lane.some((node) => nodes.includes(node))) continue
    const y = grid.y(2 * i)
    const label = sketch.shapes.find(
      (shape) => shape.type === 'text' && overlap(shape.box, boxAround([x, y], 4, 2)),
    )
    const left = label?.type === 'text' ? label.box.x + label.box.width + 2 : x - 5
    const start = `M${left} ${y + 7}`
    // It may lie on a dark bar.
    sketch.path(`${start}l5 -14h5l-5 14z`, { fill: 'surface', stroke: 'surface', weight: 4 })
    sketch.path(`${start}l5 -14m0 14l5 -14`, { stroke: 'ink-3' })
  }
}

/** How many items precede the diagram of a counterexample. A step's own range is its author's choice, and counts none. */
function countEarlier({ model, show }: Moment, { slots, window, axis }: Layout): number {
  if (window || axis || show.mode !== 'counterexample') return window?.omitted ?? 0
  const drawn = slots.map(({ item }) => item)
  const first = drawn[openingOf(drawn)]?.at ?? 0
  const [all, shown] = [model.unfolded.all, drawn].map((items) =>
    countWhile(items, ({ at }) => at < first),
  )
  return (all ?? 0) - (shown ?? 0)
}

const IN_ORDER = 'Events are in order, not to scale'
export const NOT_TO_SCALE = 'Time is not to scale'
/** One remark says both, because a phone has no room for two between its buttons. */
const WITHOUT_RETRIES = 'Not to scale; lost retries left out'

/** The notes at the right end of the footer. Returns the x at which they begin. */
function drawRemarks(sketch: Sketch, moment: Moment, frame: Frame, y: number): number {
  const { history, plan } = moment.show
  const hasButtons = frame.scroll && !history?.still && !plan
  const onward = moment.range?.continuesBelow ? 'Continued below' : 'later events ›'
  const later = frame.until < moment.prefix && !hasButtons ? onward : ''
  let right = sketch.width - MARGIN - (hasButtons ? BUTTON_WIDTH + MARGIN : 0)
  for (const text of [
    later,
    frame.scroll?.omitsRetries ? WITHOUT_RETRIES : frame.axis || plan ? '' : NOT_TO_SCALE,
  ].filter(Boolean)) {
    sketch.say(text)
    sketch.text([right, y], text, { size: 12, ink: 'ink-3', anchor: 'end' })
    right -= textWidth(text, 12) + MARGIN
  }
  return right
}

function drawFooter(sketch: Sketch, moment: Moment, frame: Frame): void {
  const { window, until, slots } = frame
  const y = sketch.height - FOOTER / 2 - 2
  const gaps = frame.breaks?.filter(({ at }) => at < moment.prefix) ?? []
  const earlier = countEarlier(moment, frame) + (moment.earlier ?? 0)
  const notes = [
    capital(hiddenNote(moment, frame, !!frame.omitted)),
    earlier > 0 ? `The diagram begins after ${count(earlier, 'earlier event')}` : '',
    gaps.length > 0 ? 'The sign // marks events that are left out' : '',
    frame.axis ? '' : IN_ORDER,
    endedWaits(frame, moment).some(({ repeats }) => !repeats)
      ? 'A shaded band gives the time from one event that is shown to the next, or to the present, and the machines may be busy during it'
      : '',
    ribbonsOf(frame, moment.prefix).length > 0
      ? 'A ribbon beside an arrow is a message of several frames, from its first frame to its last'
      : '',
    slots.some(
      (slot) => slot.item.at < moment.prefix && writeBoxOf(moment.model.trace, frame, slot),
    )
      ? 'Writes that take equally long may have bars of different lengths'
      : '',
  ]
    .filter(Boolean)
    .map((note) => `${note}.`)
  const room = drawRemarks(sketch, moment, frame, y) - 2 * MARGIN - FOOTNOTE_WIDTH
  drawFootnote(sketch, [MARGIN + FOOTNOTE_WIDTH / 2, y], {
    entity: '/notes',
    label: 'footnotes',
    list: notes.map((text) => ({ text })),
    printed: (frame.scroll?.earlier || moment.show.plan ? [] : notes)
      .filter((note) => !note.startsWith(IN_ORDER))
      .filter((_, i, all) => textWidth(all.slice(0, i + 1).join(' '), PRINTED_SIZE) <= room)
      .join(' '),
  })
  for (const { x, nodes } of gaps) drawBreak(sketch, frame, x, nodes)
  if (!window?.omitted) return
  const firstAt = moment.model.items.all[window.first]?.at ?? until
  if (firstAt >= moment.prefix || slots.every(({ item }) => item.end >= firstAt)) return
  const machines = moment.model.lanes.filter(({ isTrack }) => !isTrack)
  drawBreak(sketch, frame, xOf(frame, firstAt) - 6, machines)
}

function drawPlayhead(sketch: Sketch, { playhead, grid, axis, ticks }: Frame): void {
  sketch.playhead = playhead
  const draw = (): void =>
    sketch.line([playhead, grid.top + (axis ? -12 : 6)], [playhead, grid.bottom - 6], {
      stroke: 'ink',
      weight: 2,
    })
  if (sketch.scrolls) sketch.ofEvent(NONE, ticks.at(-1)?.x ?? 0, draw)
  else draw()
}

export function drawSequence(sketch: Sketch, whole: Moment, panned: number, given?: Layout): void {
  const [page, back] = withFixedRows(forLayout(whole), sketch, panned)
  const layout = given ?? layoutOf(page, sketch, back)
  const moment = { ...page, highlights: whole.highlights }
  const { grid, axis, problem } = layout
  const frame = { ...layout, playhead: layout.playhead ?? playheadOf(moment, layout) }
  const { playhead } = frame
  sketch.scrolls = moment.show.mode === 'sandbox'
  if (problem) sketch.problems.push(problem)
  const first = moment.range?.continuesAbove ? moment.range.first : undefined
  if (first !== undefined && moment.prefix <= first) {
    drawLanes(sketch, moment, grid)
    return
  }
  const nameWaits = drawWaits(sketch, moment, layout)
  drawRibbons(sketch, layout, moment.prefix, playhead)
  drawLanes(sketch, moment, grid)
  const begun = bandsAt(moment).filter(
    ({ at }) => at < Math.min(Math.max(1, moment.prefix), frame.until),
  )
  const xOfChange = (record: number): number => {
    if (axis || record >= (moment.range?.first ?? 0)) return xOf(frame, record)
    const isCarried = grid.timeOf(record) < (frame.startTime ?? 0)
    return isCarried ? grid.left : Math.min(xOf(frame, record), xBetween(frame, grid, record))
  }
  // The bars that a page carries over are drawn from its left edge, and must not bring back the phase in which they began.
  const xOfPhase = (record: number): number =>
    record < (frame.scroll?.from ?? 0) ? grid.left : xOfChange(record)
  drawPhases(sketch, moment, begun, xOfPhase, [grid.left + (axis ? 8 : 0), playhead])
  const [sides, nameSides] = drawPartitions(sketch, moment, layout, xOfChange)
  if (frame.until >= moment.prefix && !moment.show.isSaved) drawPlayhead(sketch, frame)
  if (axis) {
    drawTimeAxis(sketch, axis, grid)
    const elapsed = timeText(axis, Math.max(0, moment.time - axis.from))
    const x = Math.max(playhead - 6, MARGIN + textWidth(elapsed, 17))
    sketch.text([x, grid.top - 9], elapsed, { size: 17, bold: true, anchor: 'end' })
  }
  drawItems(sketch, moment, layout, playhead, sides)
  // The breaks lie over the bars.
  drawFooter(sketch, moment, frame)
  nameSides()
  nameWaits()
  drawHistoryControls(sketch, moment, layout)
  const { trace } = moment.model
  sketch.lanes = grid.all.flatMap(([node, ...others], i) => {
    if (!node || node.isTrack || others.some(({ host }) => host !== node.host)) return []
    const machine = node.host < trace.entityCount ? trace.nameOf(node.host) : undefined
    return { name: node.name, machine, y: grid.y(2 * i), left: grid.left }
  })
  if (chartKindOf(moment.model) !== 'lesson')
    sketch.rows = grid.all.flatMap((lane, i) =>
      lane.map(({ host, isTrack }) => ({
        machine: !isTrack && host < trace.entityCount ? trace.nameOf(host) : undefined,
        y: grid.y(2 * i),
      })),
    )
  sketch.timeScaleOf = (run, lane) => timeScaleOfDiagram(run, sketch, layout, lane)
  sketch.pointAt = (machine, record) => {
    const lane = grid.all.findIndex((nodes) => nodes.some(({ id }) => id === machine))
    const isInView = record <= frame.until && record >= (first ?? frame.scroll?.from ?? 0)
    return lane < 0 || !isInView ? undefined : [xOf(frame, record), grid.y(2 * lane)]
  }
}
