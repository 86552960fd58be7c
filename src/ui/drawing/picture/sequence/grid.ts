/** The geometry that both axes produce: where every arrow, mark, bar and label is. */
import type { Cycle, Item, LessonNode, Status } from '../../../../analysis/lesson/model.ts'
import { latest } from '../../../../analysis/lesson/sorted.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { along, type Box, type Point } from '../sketch.ts'
import { textWidth, widest } from '../text.ts'
import { type Entry, type Gap, labelOf } from './groups.ts'
import type { Lanes } from './lanes.ts'
import type { Wait } from './timing.ts'

export interface Grid extends Lanes {
  readonly left: number
  readonly width: number
  /** It stands beside a stage, so it is narrow but is still read from a distance. */
  readonly isUpright?: boolean
  /** Places that no label may take. */
  readonly reserved?: readonly Box[]
  /** Arrivals at different times keep apart even on different lanes, because bands end at them. */
  readonly separatesArrivals?: boolean
  /** A flat arrow ends far enough after a mark on its receiver's lane to pass beside it. */
  readonly clearsMarks?: boolean
  readonly phases: readonly Status[]
  /** A kernel needs time for each message that it sends, whereas a protocol's node needs none. */
  readonly sendingTakesTime: boolean
  timeOf(record: number): number
  /** The record that completes the forced write which begins at a record, if one begins there. */
  writeEndOf(record: number): number | undefined
  /** The height at which an arrow ends. */
  endOf(item: Item, arrival: Item['arrivals'][number]): number
}

export interface Style {
  readonly size: number
  /** How far an arrow advances at least. */
  readonly slant: number
  readonly wraps?: boolean
  /** Forced writes do not grow with the arrows, because larger type and more events need the room first. */
  readonly hasShortWrites?: boolean
  /** The rings of highlights and the signs of failures have room of their own. */
  readonly keepsClear?: boolean
}

export interface Slot extends Entry {
  readonly x: number
  /** For each of the item's arrivals, or for the end of a span. */
  readonly endXs: number[]
  /** For each arrival that waits: where it is taken. */
  readonly takenXs: number[]
  /** It begins together with messages from other lanes. */
  readonly isAligned?: boolean
  /** It is a bar that began before the left edge, and is drawn from there. */
  readonly isCarried?: boolean
  /** Of the label. */
  box?: Box | undefined
}

export interface Tick {
  readonly at: number
  readonly x: number
  /** The right edge of what has been drawn by then. */
  readonly reach: number
  /** It is a crash with which the range ends, so the cursor stays at the start of its bar. */
  readonly isClosing?: boolean
}

/** The length of a bar that has only just begun. */
export const SHORTEST_BAR = 6

export interface Bracket {
  readonly cycle: Cycle
  readonly box: Box
}

/** The sign for a gap. */
export interface Break extends Gap {
  readonly x: number
}

export interface WaitBand extends Wait {
  readonly x: number
  readonly width: number
}

export interface Spacing {
  /** The time at the left edge, if earlier events are left out. */
  readonly startTime?: number | undefined
  readonly waits?: readonly WaitBand[]
  readonly breaks?: readonly Break[]
  readonly slots: readonly Slot[]
  readonly ticks: readonly Tick[]
  readonly brackets: readonly Bracket[]
  readonly width: number
  readonly textSize: number
}

/** On a shared lane a label also names its machine. */
export function textOf(
  { item, source, group, text }: Entry,
  grid: Pick<Grid, 'all' | 'laneOf'>,
  prefix: number,
): string {
  const stage = latest(item.stages ?? [], prefix)
  if (stage) return stage.text
  const isShared = !item.node.isTrack && (grid.all[grid.laneOf(item.node)]?.length ?? 0) > 1
  // In a bracket, `DATA #1` stands for every round's DATA.
  const isRepeated = group.type === 'single' && (source.cycle?.rounds[1] ?? NONE) < prefix
  const varies = isRepeated && source.repeats?.some((each) => each.label !== item.label)
  const label = text ?? ((varies && item.train) || labelOf(group, prefix))
  return item.type !== 'message' && isShared ? `${item.node.name}: ${label}` : label
}

/** Two lines that are as equal as possible. */
export function splitInTwoLines(text: string): string[] {
  const breaks = [...text.matchAll(/(?<!×) |(?<=\w)(?=\((?!\)))/g)].map(({ index }) => [
    text.slice(0, index),
    text.slice(index).trim(),
  ])
  return breaks.sort((a, b) => widest(a, 1) - widest(b, 1))[0] ?? [text]
}

/** Of a mark or a span. */
export const barHeight = ({ pitch, isCompact }: Grid, size: number): number =>
  isCompact ? Math.min(size + 8, pitch - 4) : Math.min(size + 10, pitch / 2)

export function labelSize(entry: Entry, grid: Grid, size: number, wraps = false): Point {
  const { type, stages = [] } = entry.item
  const texts = [
    textOf(entry, grid, 0),
    textOf(entry, grid, NONE),
    ...stages.map(({ text }) => text),
  ]
  const lines = wraps && type !== 'span' ? texts.flatMap(splitInTwoLines) : texts
  const isWrapped = widest(lines, size) < widest(texts, size) - size
  const text = widest(isWrapped ? lines : texts, size)
  const height = type === 'message' ? size + 5 : barHeight(grid, size)
  return [
    Math.min(text + (type === 'message' ? 8 : 10), grid.width * 0.7),
    isWrapped ? 2 * size + 7 : height,
  ]
}

export const roundsWidth = (rounds: number | string, size: number): number =>
  textWidth(`× ${rounds}`, size) + 8

export const laneY = (grid: Grid, node: LessonNode): number => grid.y(2 * grid.laneOf(node))

/** Whether a partition stops a message in the first gap, where its label would be. */
export function isStopped(item: Item, grid: Grid): boolean {
  const own = 2 * grid.laneOf(item.node)
  const [above, below] = [
    grid.y(Math.max(0, own - 1)),
    grid.y(Math.min(own + 1, 2 * grid.all.length - 2)),
  ]
  const isShort = (y: number): boolean => y !== grid.y(own) && above < y && y < below
  return item.arrivals.some((each) => each.lost && isShort(grid.endOf(item, each)))
}

export type Line = readonly [from: Point, to: Point]

/** The arrows of a message that leave its lane. */
export function linesOf({ item, x, endXs }: Slot, grid: Grid): Line[] {
  const from: Point = [x, laneY(grid, item.node)]
  return item.arrivals
    .map((arrival, i): Line => [from, [endXs[i] ?? x, grid.endOf(item, arrival)]])
    .filter(([, to]) => to[1] !== from[1])
}

export const pointAt = ([from, to]: Line, y: number): Point =>
  along(from, to, (y - from[1]) / (to[1] - from[1]))

export const crosses = ([from, to]: Line, y: number): boolean => (from[1] - y) * (to[1] - y) < 0
