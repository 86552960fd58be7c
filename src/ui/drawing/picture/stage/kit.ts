/** The things as which state is drawn. Their sizes follow from the declaration alone, so nothing moves as a run plays. */
import type { Thing, ThingKind } from '../../../../simulation/trace/stage-plan.ts'
import { wrap } from '../machines/card-size.ts'
import { type Box, boxAround, centreOf, type Sketch } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import type { State, Value } from './state.ts'

/** The type on the stage, and that of names and large values. */
export const TYPE = 17
export const LARGE_TYPE = 23
export const LINE = 22
const CELL = 29
const LARGE_CELL = 42
const GAP = 3
/** The count of free places takes the room of this many cells. */
const FREE_COUNT_CELLS = 2
/** The height of a row of processes. A machine has one for the members of a group, and one for the others. */
export const PROCESS_ROW = 56

export interface Drawing {
  readonly sketch: Sketch
  readonly thing: Thing
  readonly state: State
  readonly box: Box
  /** The thing lies on a dark shape. */
  readonly isOnInk: boolean
  /** Its machine is on its left. */
  readonly facesLeft: boolean
  /** How many machines its set has. They are the voters, unless the thing says otherwise. */
  readonly peers: number
  /** The labels of the things with which it lines up. */
  readonly alignedLabels: readonly string[]
}

/** The space above and below a row of cells. */
export const CELL_INSET = 2

const cellHeight = (large = false): number => (large ? LARGE_CELL : CELL)

export function thingHeight({ as = 'value', room = 1, large, label }: Thing): number {
  if (as === 'value') return room * (large ? LARGE_TYPE + 5 : LINE)
  if (as === 'list') return room * cellHeight(large) + (label ? LINE : 0)
  if (as === 'processes') return 2 * PROCESS_ROW + GAP
  if (as === 'cells') return cellHeight(large)
  if (as === 'progress' || as === 'timer') return label ? LINE : 14
  return CELL
}

const quietInk = ({ isOnInk }: Drawing): string => (isOnInk ? 'on-ink' : 'ink-2')

/** Draws the thing's label on its left, and returns the rest of its box. */
function afterLabel(drawing: Drawing): Box {
  const { sketch, thing, box } = drawing
  if (!thing.label) return box
  sketch.text([box.x, centreOf(box)[1]], thing.label, { size: TYPE, ink: quietInk(drawing) })
  const used =
    Math.max(...[thing.label, ...drawing.alignedLabels].map((each) => textWidth(each, TYPE))) + GAP
  return { ...box, x: box.x + used, width: box.width - used }
}

function drawValue(drawing: Drawing): void {
  const {
    sketch,
    thing,
    state: { values },
    box,
    isOnInk,
  } = drawing
  const last = values.at(-1)
  if (!last?.text) return
  const size = thing.large ? LARGE_TYPE : TYPE
  const text = `${thing.label ?? ''} ${values.map((each) => each.text).join(', ')}`.trim()
  const lines = (thing.room ?? 1) > 1 ? wrap(text, box.width, size) : [text]
  const isPlain = !thing.large && (last.tone === 'plain' || last.tone === 'muted')
  const ink = isPlain || isOnInk ? quietInk(drawing) : inkOf(last.tone)
  const [x, y] = centreOf(box)
  for (const [i, line] of lines.entries())
    sketch.text([x, y + (i - (lines.length - 1) / 2) * (size + 3)], line, {
      size,
      ink,
      bold: !isPlain,
      anchor: 'middle',
      room: box.width,
    })
  const width = Math.min(box.width, textWidth(text, size) + 4)
  sketch.highlight(
    boxAround([x, y], width, box.height - 6),
    values.flatMap(({ matches }) => matches),
  )
}

function drawCell({ sketch, thing }: Drawing, box: Box, value: Value | undefined): void {
  if (!value) {
    if (thing.vacant !== false) sketch.rect(box, { stroke: 'line-strong', weight: 1 })
    return
  }
  const { text, tone, matches, entity } = value
  const { ink: _ink, ...paint } = TONES[tone]
  // Cells touch, so a highlighted one gets a heavy edge in place of an outline around it.
  sketch.rect(box, matches.length > 0 ? { ...paint, stroke: 'ink', weight: 3 } : paint)
  if (matches.length > 0) sketch.highlights.push({ matches, box })
  sketch.text(centreOf(box), text, {
    size: thing.large && thing.as !== 'queue' ? LARGE_TYPE : TYPE,
    bold: true,
    anchor: 'middle',
    room: box.width - 4,
    ink: TONES[tone].ink,
  })
  if (entity) sketch.targets.push({ type: 'chip', entity, label: text, description: text, box })
}

/** If there are more values than cells, the first cell counts the earlier ones, in words if they fit its `width`. */
function cellsOf({ values, total }: State, room: number, width = 0): (Value | undefined)[] {
  const isWhole = total <= Math.min(room, values.length)
  const kept = isWhole ? values : values.slice(-Math.max(1, room - 1))
  const words = `${total - kept.length} earlier`
  const text = textWidth(words, LARGE_TYPE) < width ? words : `+${total - kept.length}`
  const counter: Value = { text, tone: 'muted', matches: [] }
  const cells = isWhole || room === 1 ? kept : [counter, ...kept]
  return Array.from({ length: room }, (_, i) => cells[i])
}

/** No cell stands for a place that the machine lacks, and the free places that have no cell are counted at the end. */
function drawCells(drawing: Drawing): void {
  const { sketch, thing, state } = drawing
  const { x, y, width, height } = afterLabel(drawing)
  const { total, capacity = thing.room ?? 1 } = state
  const room = Math.min(thing.room ?? 1, capacity)
  const hasMore = capacity > Math.max(room, total) && room > FREE_COUNT_CELLS
  const cells = cellsOf(state, hasMore ? room - FREE_COUNT_CELLS : room)
  const pitch = (width + GAP) / room
  const boxAt = (i: number, count = 1): Box => ({
    x: x + i * pitch,
    y: y + CELL_INSET,
    width: count * pitch - GAP,
    height: height - 2 * CELL_INSET,
  })
  for (const [i, value] of cells.entries()) drawCell(drawing, boxAt(i), value)
  if (!hasMore) return
  const rest = boxAt(cells.length, FREE_COUNT_CELLS)
  sketch.text(centreOf(rest), `+${capacity - Math.max(total, cells.length)} free`, {
    size: TYPE,
    anchor: 'middle',
    room: rest.width,
    ink: quietInk(drawing),
  })
}

function drawList(drawing: Drawing): void {
  const {
    sketch,
    thing: { label = '', large, room = 1 },
    box,
  } = drawing
  sketch.text([centreOf(box)[0], box.y + LINE / 2], label, {
    size: TYPE,
    anchor: 'middle',
    ink: quietInk(drawing),
    room: box.width,
  })
  const top = box.y + (label ? LINE : 0) + 2
  for (const [i, value] of cellsOf(drawing.state, room, box.width).entries())
    drawCell(
      drawing,
      { ...box, y: top + i * cellHeight(large), height: cellHeight(large) - 4 },
      value,
    )
}

/** The head of a queue is at its closed end, which faces its machine. Entries too narrow for their names are bars. */
function drawQueue(drawing: Drawing): void {
  const {
    sketch,
    thing: { room = 1 },
    state: { values, total },
  } = drawing
  const { x, y, width } = afterLabel(drawing)
  const [tail, length] = drawing.facesLeft ? [x + width, -width] : [x, width]
  sketch.path(`M${tail} ${y + 1}h${length}v${CELL - 2}h${-length}`, { stroke: quietInk(drawing) })
  const pitch = (width - GAP) / Math.max(room, total)
  const areNamed =
    total === values.length && values.every(({ text }) => textWidth(text, TYPE) + 6 <= pitch)
  for (let i = 0; i < total; i++) {
    const box = {
      x: drawing.facesLeft ? x + GAP + i * pitch : x + width - 1 - (i + 1) * pitch,
      y: y + 4,
      width: Math.max(pitch - 2, pitch * 0.7),
      height: CELL - 8,
    }
    if (areNamed) drawCell(drawing, box, values[i])
    else sketch.rect(box, { fill: TONES[values.at(-1)?.tone ?? 'plain'].stroke }, 1)
  }
}

/** A lock is open, and a token absent, while its value is muted. */
const heldIn = ({ values }: State): Value | undefined =>
  values.findLast(({ text, tone }) => text !== '' && tone !== 'muted')

/** Centres a sign with a text on its right, and returns the middle of the sign. */
function besideSign(drawing: Drawing, text: string): readonly [number, number] {
  const { sketch, box, state, isOnInk } = drawing
  const held = heldIn(state)
  const whole = boxAround(centreOf(box), Math.min(box.width, 25 + textWidth(text, TYPE)), LINE - 2)
  const [, y] = centreOf(box)
  const ink = held && !isOnInk ? inkOf(held.tone) : quietInk(drawing)
  sketch.text([whole.x + 25, y], text, { size: TYPE, bold: !!held, ink, room: box.width - 25 })
  sketch.highlight(
    whole,
    state.values.flatMap(({ matches }) => matches),
  )
  return [whole.x + 10, y]
}

function drawLock(drawing: Drawing): void {
  const { sketch, thing, state, isOnInk } = drawing
  if (state.total === 0) return
  const held = heldIn(state)
  const words = state.values.map(({ text }) => text).join(', ')
  const [x, y] = besideSign(drawing, `${thing.label ?? ''} ${words}`.trim())
  const stroke = isOnInk ? 'on-ink' : held ? inkOf(held.tone) : 'edge'
  const shackle = held
    ? `M${x - 5} ${y - 2}v-4a5 5 0 0 1 10 0v4`
    : `M${x - 4} ${y - 2}v-5a5 5 0 0 0 -10 0v3`
  sketch.path(shackle, { stroke, weight: 2.5 })
  sketch.rect(
    { x: x - 8, y: y - 2, width: 16, height: 12 },
    held ? { fill: stroke, stroke } : { stroke },
    2,
  )
}

function drawToken(drawing: Drawing): void {
  const held = heldIn(drawing.state)
  if (!held) return
  const centre = besideSign(drawing, held.text)
  drawing.sketch.rect(boxAround(centre, 21, 21), { fill: TONES[held.tone].stroke }, 11)
  drawing.sketch.rect(boxAround(centre, 12, 12), { stroke: 'surface' }, 6)
}

/** One dot for each voter. A stroke follows the dot that makes a majority. */
function drawVotes(drawing: Drawing): void {
  const { sketch, thing, state, peers } = drawing
  if (state.total === 0) return
  const voters = Math.max(thing.room ?? peers, state.total)
  const box = afterLabel(drawing)
  const pitch = Math.min(23, box.width / voters)
  const [middle, y] = centreOf(box)
  const left = middle - (pitch * voters) / 2
  for (let i = 0; i < voters; i++) {
    const dot = boxAround([left + (i + 0.5) * pitch, y], pitch * 0.7, pitch * 0.7)
    sketch.rect(
      dot,
      i < state.total ? { fill: 'reply', stroke: 'reply' } : { fill: 'surface', stroke: 'edge' },
      pitch,
    )
  }
  const x = left + (Math.floor((thing.room ?? peers) / 2) + 1) * pitch
  sketch.line([x, y - 13], [x, y + 13], { stroke: drawing.isOnInk ? 'on-ink' : 'ink', weight: 2 })
}

/** Progress fills its bar, and a timer drains it. */
function drawBar(drawing: Drawing): void {
  const {
    sketch,
    thing,
    state: { part, values },
    isOnInk,
  } = drawing
  if (part === undefined) return
  const rest = afterLabel(drawing)
  const bar = boxAround(centreOf(rest), rest.width - 4, 9)
  const isTimer = thing.as === 'timer'
  const fill = isTimer ? 'timer' : isOnInk ? 'on-ink' : inkOf(values.at(-1)?.tone ?? 'strong')
  sketch.rect(bar, { fill: isOnInk ? 'kernel' : 'line' }, 4.5)
  sketch.rect(
    { ...bar, width: bar.width * (isTimer ? 1 - part : part) },
    { fill, mutedFill: 'line-strong' },
    4.5,
  )
}

const KIT: Readonly<Record<ThingKind, (drawing: Drawing) => void>> = {
  value: drawValue,
  cells: drawCells,
  list: drawList,
  queue: drawQueue,
  lock: drawLock,
  token: drawToken,
  votes: drawVotes,
  progress: drawBar,
  timer: drawBar,
  // A group's outline crosses machines, so processes.ts draws the processes of all machines together.
  processes: () => {},
}

export const drawThing = (drawing: Drawing): void => KIT[drawing.thing.as ?? 'value'](drawing)
