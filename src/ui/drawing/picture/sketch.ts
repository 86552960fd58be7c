/** A display list. Layout code draws into it without a DOM; shapes.tsx turns it into SVG. */

import type { Tone } from '../../../analysis/lesson/figure.ts'
import { clamp } from '../../../base/arithmetic.ts'
import type { Drawn } from './drawn.ts'
import type { PictureRun, Range } from './moment.ts'
import { fitText, monoWidth, textWidth } from './text.ts'
import type { TimeScale } from './time-scale.ts'
import { inkOf, TONES } from './tones.ts'

export type Point = readonly [x: number, y: number]
export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** Colours are names of theme tokens. */
export interface Paint {
  /** A muted shape is hollow, unless its fill shows an amount. */
  readonly mutedFill?: string
  readonly fill?: string
  readonly stroke?: string
  readonly weight?: number
  readonly dashed?: boolean | undefined
  readonly opacity?: number
}

interface TextStyle {
  readonly size?: number
  readonly ink?: string
  readonly bold?: boolean
  readonly anchor?: 'start' | 'middle' | 'end'
  readonly room?: number
  /** Code is never shortened. */
  readonly mono?: boolean
  /** Another name by which a step may highlight the text. */
  readonly alias?: string
}

/** A part of a line of text that has its own style. */
export interface Span {
  readonly text: string
  readonly ink: string
  readonly bold?: boolean
  readonly isStruck?: boolean
  readonly isItalic?: boolean
}

/** Lines that are read, selected and copied as one text. */
export interface Passage {
  readonly id: string
  readonly direction: 'ltr' | 'rtl'
}

export type Shape = { readonly id?: string; readonly layer?: string } & (
  | ({ readonly type: 'rect'; readonly box: Box; readonly radius: number } & Paint)
  | ({ readonly type: 'path'; readonly d: string; readonly origin?: Point } & Paint)
  | ({
      readonly type: 'text'
      readonly at: Point
      readonly box: Box
      readonly text: string
      readonly full: string
      readonly size: number
      readonly passage?: Passage
      /** For a line of a passage. Together they spell `text`. */
      readonly spans?: readonly Span[]
    } & TextStyle)
)

/** A line of the list that a target of type `more` opens. */
export interface Listed {
  readonly text: string
  readonly entity?: string | undefined
}

export interface Target {
  readonly type:
    | 'machine'
    | 'chip'
    | 'network'
    | 'heading'
    | 'partition'
    | 'message'
    | 'event'
    | 'choice'
    | 'more'
    | 'fold'
    | 'scroll'
    | 'rule'
    | 'part'
  readonly entity: string
  readonly record?: number
  /** The name of the level that it opens. */
  readonly level?: string | undefined
  /** For a scroll button: how far into the past it pans, in px. With a `record`, it moves the cursor there instead. */
  readonly pan?: number
  /** For one copy of a multicast: the record at which it ends. */
  readonly arrival?: number
  readonly label: string
  readonly description: string
  readonly box: Box
  /** For a rule: where “Why?” stands in it. */
  readonly why?: Box | undefined
  /** For the button of a part of the rules: whether that part is open. */
  readonly isPressed?: boolean
  /** A message can also be clicked along its arrow. */
  readonly path?: string
  /** Where the arrow leaves its sender. */
  readonly start?: Point | undefined
  readonly list?: readonly Listed[]
  /** What stands beside a mark in an export or a handout, where its list cannot open. */
  readonly printed?: string
  /** For a bar of the Timeline. `first` is the first record of the transaction or group that it is a stage of. */
  readonly bar?: {
    readonly owner: string
    readonly end: number
    readonly first?: number | undefined
    /** The name of the declared bar that it is a stretch of. */
    readonly name?: string | undefined
    /** It begins before the range that is drawn. */
    readonly beginsEarlier?: boolean
  }
}

/** How far the ring of a highlight reaches beyond its box. */
export const RING = 4.25

/** The highlight patterns that a thing matches. */
type Matches = readonly string[]

export const boxAround = ([x, y]: Point, width: number, height: number): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
})
export const centreOf = ({ x, y, width, height }: Box): Point => [x + width / 2, y + height / 2]
export const growBox = (box: Box, by: number): Box =>
  boxAround(centreOf(box), box.width + 2 * by, box.height + 2 * by)
export function distanceToLine([from, to]: readonly [Point, Point], [x, y]: Point): number {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]]
  const part = ((x - from[0]) * dx + (y - from[1]) * dy) / (dx * dx + dy * dy)
  const foot = along(from, to, clamp(part, 0, 1))
  return Math.hypot(foot[0] - x, foot[1] - y)
}

export const distanceTo = (box: Box, [x, y]: Point): number =>
  Math.hypot(x - clamp(x, box.x, box.x + box.width), y - clamp(y, box.y, box.y + box.height))
export const along = (from: Point, to: Point, part: number): Point => [
  from[0] + (to[0] - from[0]) * part,
  from[1] + (to[1] - from[1]) * part,
]
export const pathThrough = (...points: readonly Point[]): string =>
  `M${points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`

/** The corners of each line of a path that `pathThrough` has made. */
export const cornersOf = (path = ''): Point[][] =>
  path
    .split('M')
    .slice(1)
    .map((line) => line.split('L').map((pair) => pair.split(' ').map(Number) as [number, number]))

export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}

export class Sketch {
  readonly width: number
  readonly height: number
  readonly shapes: Shape[] = []
  /** What an export draws in the place of the buttons that it leaves out. */
  readonly printed: Shape[] = []
  /** What could not be drawn as the step asks. */
  readonly problems: string[] = []
  readonly targets: Target[] = []
  /** Where each arrow ends, by the record of its arrival or loss. */
  readonly tips = new Map<number, Point>()
  /** The lines along which time runs to the right. The user can act on those that belong to a machine. */
  lanes: readonly {
    /** It tells the lanes of one sketch apart. */
    readonly name: string
    readonly machine: string | undefined
    readonly y: number
    readonly left: number
  }[] = []
  /** The machines' rows in a chart, a timeline or a session's diagram. They lie so close together that a number must stay on its own. */
  rows: readonly { readonly machine: string | undefined; readonly y: number }[] = []
  /** It is given the whole run, because a step may hide events that an instant must not cut short. */
  timeScaleOf?: (run: PictureRun, lane: string) => TimeScale
  /** `depth` is how far an event reaches below its lane. */
  laneEvents: readonly {
    readonly x: number
    readonly id: string
    readonly lane: string
    readonly machine: string | undefined
    readonly box: Box
    readonly depth: number
    /** The time of the picture. A later one may no longer show the event. */
    readonly shownAt: number
  }[] = []
  /** The record that is drawn for each record of a folded round. */
  readonly standIns = new Map<number, number>()
  /** For each record of a folded round but the first: the count, which stands for the later rounds. */
  readonly laterRounds = new Map<number, Box>()
  /** Where an instant lies on a machine's row, if both are in view. */
  pointAt?: (machine: string, record: number, time: number) => Point | undefined
  /** The x of a diagram's playhead. What stands right of it would seem to lie in the future. */
  playhead = Number.POSITIVE_INFINITY
  /** Of the outcome at the top of a scenario's ending, once there is one. */
  outcomeHeight = 0
  /** Whether a place along its lanes can be read as a time. */
  isToScale = false
  /** Arrowheads and the signs of failures, which nothing may cover. */
  readonly signs: Box[] = []
  readonly highlights: { readonly matches: Matches; readonly box: Box }[] = []
  /** The event to which a shape belongs, and where that event begins. */
  readonly events = new Map<Shape, { readonly record: number; readonly x: number }>()
  /** It refers to whole models, so it stays out of a sketch that is compared or stored as data. */
  readonly #drawn: Drawn[] = []
  readonly #routeLengths: number[] = []
  /** Whether a figure leaves out rows or columns, or a diagram lacks the room for a label. */
  isPartial = false
  /** How much higher a scenario's figure must be, so that its rows need not shrink. */
  lacksHeight = 0
  /** The numbered messages of a stage, and whether its arrows had room for the numbers. */
  order?: { readonly messages: readonly string[]; readonly isWritten: boolean } | undefined
  /** The part of a wrapped range that it draws. */
  range?: Range
  /** Whether it draws the machines in their present state. */
  isStage = false
  /** Whether it draws a part of a complete history. */
  isHistory = false
  /** Whether its events only ever move together, as in a sandbox. */
  scrolls = false

  constructor(width: number, height: number) {
    this.width = width
    this.height = height
  }

  /** What the picture's words are made from. */
  get drawn(): Drawn[] {
    return this.#drawn
  }

  /** The lengths of a stage's fixed links, and of the arrows between its machines. */
  get routeLengths(): number[] {
    return this.#routeLengths
  }

  /** Adds a sentence to the picture's words. */
  say(text: string): void {
    this.#drawn.push({ type: 'sentence', text })
  }

  get isTruncated(): boolean {
    return this.shapes.some((shape) => shape.type === 'text' && shape.text !== shape.full)
  }

  /** What `draw` adds moves smoothly to wherever the next sketch has the same id. */
  keyed(id: string, draw: () => void): void {
    const first = this.shapes.length
    draw()
    this.shapes.push(...this.shapes.splice(first).map((shape) => ({ id, ...shape })))
  }

  /** What `draw` adds slides when the next layout has the event elsewhere. */
  ofEvent(record: number, x: number, draw: () => void): void {
    const first = this.shapes.length
    draw()
    for (const shape of this.shapes.slice(first)) this.events.set(shape, { record, x })
  }

  /** What `draw` adds keeps its SVG elements when other shapes come and go, which makes a frame cheaper. */
  layer(layer: string, draw: () => void): void {
    const first = this.shapes.length
    draw()
    this.shapes.push(...this.shapes.splice(first).map((shape) => ({ layer, ...shape })))
  }

  /** What `draw` adds loses its colours, but its text keeps a contrast of 4.5:1. */
  muted(draw: () => void): void {
    const first = this.shapes.length
    draw()
    const mute = (shape: Shape): Shape =>
      shape.type === 'text'
        ? { ...shape, ink: 'ink-3' }
        : {
            ...shape,
            ...(shape.fill && { fill: shape.mutedFill ?? 'surface' }),
            stroke: 'line-strong',
            weight: 1,
          }
    this.shapes.push(...this.shapes.splice(first).map(mute))
  }

  rect(box: Box, paint: Paint, radius = 4): void {
    if (box.width > 0 && box.height > 0) this.shapes.push({ type: 'rect', box, radius, ...paint })
  }

  path(d: string, paint: Paint, origin?: Point): void {
    this.shapes.push({ type: 'path', d, ...paint, ...(origin && { origin }) })
  }

  line(from: Point, to: Point, paint: Paint): void {
    this.path(pathThrough(from, to), paint)
  }

  /** `at` is the middle of the line of text. */
  text(at: Point, full: string, style: TextStyle = {}): void {
    if (full === '') return
    const room = style.mono ? Number.POSITIVE_INFINITY : (style.room ?? this.width)
    const { text, size } = fitText(full, style.size ?? 13, room)
    const width = (style.mono ? monoWidth : textWidth)(text, size)
    const x = at[0] - width * { start: 0, middle: 0.5, end: 1 }[style.anchor ?? 'start']
    this.shapes.push({
      ...style,
      type: 'text',
      at,
      text,
      full,
      size,
      box: { x, y: at[1] - size / 2, width, height: size },
    })
  }

  /** An outline in ink around the box, so that what is inside keeps its colours. The gap sets it off from a box of its own colour. */
  highlight(box: Box, matches: Matches, radius = 4): void {
    if (matches.length === 0) return
    this.rect(growBox(box, RING - 1), { stroke: 'ink', weight: 2 }, radius + RING - 1)
    this.highlights.push({ matches, box })
  }

  chip(box: Box, text: string, tone: Tone, matches: Matches = [], radius = 4): void {
    const { ink, ...paint } = TONES[tone]
    this.rect(box, paint, radius)
    this.highlight(box, matches, radius)
    const size = clamp(box.height - 8, 11, 15)
    this.text(centreOf(box), text, { size, bold: true, anchor: 'middle', room: box.width - 8, ink })
  }

  /** Text that hides the lines behind it. */
  label(box: Box, text: string, tone: Tone, matches: Matches = [], style: TextStyle = {}): void {
    this.rect(growBox(box, -1), { fill: 'surface' })
    this.highlight(growBox(box, -2), matches)
    this.text(centreOf(box), text, {
      size: box.height - 5,
      bold: true,
      anchor: 'middle',
      room: box.width - 6,
      ink: inkOf(tone),
      ...style,
    })
  }

  /** Replies have hollow heads, so colour is never the only sign. */
  arrow(from: Point, to: Point, tone: Tone, paint: Paint = {}, headLength = 11): void {
    const stroke = tone === 'muted' ? 'edge' : TONES[tone].stroke
    const length = Math.hypot(to[0] - from[0], to[1] - from[1])
    if (length < 1) return
    const base = along(to, from, headLength / length)
    this.line(from, base, { stroke, weight: 2, ...paint })
    const [dx, dy] = [(to[1] - base[1]) * 0.42, (base[0] - to[0]) * 0.42]
    const head = `${pathThrough(to, [base[0] + dx, base[1] + dy], [base[0] - dx, base[1] - dy])}Z`
    this.path(head, { stroke, fill: tone === 'reply' ? 'surface' : stroke })
    this.signs.push(boxAround(along(base, to, 0.5), 12, 12))
  }

  cross([x, y]: Point): void {
    this.signs.push(boxAround([x, y], 14, 14))
    this.path(`M${x - 6} ${y - 6}l12 12m0 -12l-12 12`, { stroke: 'loss', weight: 3 })
  }

  coversText(box: Box): boolean {
    return this.shapes.some((shape) => shape.type === 'text' && overlap(shape.box, box))
  }

  /** The first candidate that is inside the sketch and covers no text. */
  firstFree(candidates: readonly Box[]): Box | undefined {
    const texts = this.shapes
      .filter((shape) => shape.type === 'text')
      .map(({ box }) => growBox(box, 2))
    return candidates.find(
      (box) =>
        box.x >= 0 &&
        box.y >= 0 &&
        box.x + box.width <= this.width &&
        box.y + box.height <= this.height &&
        !texts.some((text) => overlap(text, box)),
    )
  }
}
