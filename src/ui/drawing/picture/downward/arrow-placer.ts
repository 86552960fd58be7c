/**
 * Places the arrows of a downward figure. A sending keeps a band clear from its lane to its receivers', so an arrow that ends
 * in that band passes nothing. One that arrives later is a steeper line if that crosses no label or box. Otherwise it keeps to
 * its band until the gap before its receiver, and goes down there between the boxes.
 */

import { clamp } from '../../../../base/arithmetic.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { endOf, failureWord } from '../sequence/arrows.ts'
import { along, type Box, boxAround, type Point } from '../sketch.ts'
import { GUTTER, linesIn } from './columns.ts'
import type { Label, Page } from './page.ts'
import { type Arrow, type Copy, isCutAtOnce, type Story } from './story.ts'

export interface PlacedRay extends Copy {
  /** From the sender to the arrow's end. */
  readonly path: readonly Point[]
  /** If the message waits at that end: the way on which its receiver then takes it. */
  taking?: readonly Point[]
}

/** How much lower an arrow ends than it begins. */
const SLANT = 14
/** In a fan, a nearer arrow ends this much lower than the next, which so passes above its head. */
const SPREAD = 13
/** Between a lane and a label beside it. */
const INSET = 11
/** An arrowhead ends at the edge of its lane's bar. */
const BAR_EDGE = 5
/** The size of an arrowhead, or of the sign of a failure. */
const SIGN = 14
/** The two bars of a message that is cut off are this long, with a margin. */
const BARS = 20
/** The room around the start of an arrow. */
const START = 12
/** Between two events of one lane. */
const STEP = 11
/** Late arrows that go down one gap at the same time take these places in it. */
const TRACKS = [0, -7, 7, -13, 13]

interface Sending {
  readonly start: Point
  /** How much lower each copy ends, unless it is late. */
  readonly drops: ReadonlyMap<Copy, number>
  /** The failures that already have their word. */
  readonly named: Set<string>
}

const between = (x1: number, x2: number, y: number, height: number): Box => ({
  x: Math.min(x1, x2),
  y,
  width: Math.abs(x2 - x1),
  height,
})

/** It has arrived, but its receiver does not take it at once. */
export const waits = ({ arrival, fate }: Copy): boolean =>
  !fate && !!(arrival.taken || arrival.staysOffLane)

const heightOfEnd = ({ fate }: Copy): number => (fate === 'cut off' ? BARS : fate ? SIGN : STEP - 1)

/** `ways` lead from the sender to each copy's receiver. On each side, the arrow that goes furthest is the flattest. */
function dropsOf(copies: readonly Copy[], ways: readonly number[]): Map<Copy, number> {
  const furthestFirst = copies
    .map((copy, i) => ({ copy, way: ways[i] as number }))
    .sort((a, b) => Math.abs(b.way) - Math.abs(a.way))
  const drops = new Map<Copy, number>()
  for (const own of groupBy(furthestFirst, ({ way }) => Math.sign(way)).values()) {
    let drop = SLANT
    for (const { copy } of own) {
      drops.set(copy, drop)
      drop += Math.max(SPREAD, heightOfEnd(copy))
    }
  }
  return drops
}

export class ArrowPlacer {
  readonly rays: PlacedRay[] = []
  private readonly sendings = new Map<Arrow, Sending>()
  private readonly waiting = new Map<Copy, PlacedRay>()
  /** The y down to which each place in a gap is in use, by its x. */
  private readonly tracks = new Map<number, number>()
  private readonly story: Story
  private readonly page: Page

  constructor(story: Story, page: Page) {
    this.story = story
    this.page = page
  }

  send(arrow: Arrow): void {
    const { page } = this
    const { xOf, pitch } = page.columns
    const [{ node, tone }] = arrow.items
    const x = xOf(node)
    const ways = arrow.copies.map(({ arrival }) => xOf(arrival.to) - x)
    const drops = dropsOf(arrow.copies, ways)
    const isLeft = -Math.min(...ways) > Math.max(...ways)
    const words = linesIn(arrow.label, pitch - 2 * INSET)
    const left = isLeft ? x - INSET - words.width : x + INSET
    const label = { x: left, y: -words.height - 2, width: words.width, height: words.height }
    const band = between(
      x + Math.min(0, ...ways),
      x + Math.max(0, ...ways),
      -2,
      Math.max(...drops.values()) + SIGN / 2 + 2,
    )
    const least = Math.max(
      page.now,
      page.endOf(node) + STEP,
      ...arrow.copies.map((copy) => this.earliestEnd(copy) - (drops.get(copy) as number)),
    )
    const y = page.room.firstFree(least, [{ ...label, y: label.y - 2 }, band])
    const box = { ...label, y: y + label.y }
    const anchor = isLeft ? 'end' : 'start'
    if (words.lines.length > 0)
      page.write({ ...words, kind: 'arrow', tone, box, anchor, item: arrow.items[0] })
    page.room.keep({ ...band, y: y + band.y }, arrow)
    // A late arrow through this point would seem to be sent from here.
    page.room.fill(boxAround([x, y], START, START))
    page.advance(y)
    page.reach(node, y)
    page.grow(y + band.y + band.height)
    this.sendings.set(arrow, { start: [x, y], drops, named: new Set() })
  }

  arrive(arrow: Arrow, copy: Copy): void {
    const { page } = this
    const { item, arrival, fate, reachesLane } = copy
    const sending = this.sendings.get(arrow) as Sending
    const [x, top] = sending.start
    const side = Math.sign(x - page.columns.xOf(arrival.to))
    const endX = this.endOf(copy, side, top)
    const usual = top + (sending.drops.get(copy) as number)
    const sign = boxAround([endX + (fate ? 0 : (side * SIGN) / 2), 0], SIGN, heightOfEnd(copy))
    const approach = between(endX, this.gapBefore(endX, side), -STEP / 2, STEP / 2)
    const note = this.noteOf(copy, sending, endX, side)
    const isKeptBack = reachesLane && this.isKeptBack(copy)
    const least = Math.max(usual, this.earliestEnd(copy), isKeptBack ? page.now + STEP : 0)
    const y = page.room.firstFree(least, [sign, approach, ...(note ? [note.box] : [])], arrow)
    const path = this.pathTo([endX, y], sending.start, usual, side, waits(copy) ? endX : undefined)
    if (waits(copy)) this.tracks.set(endX, Number.POSITIVE_INFINITY)
    const [from = sending.start] = path.slice(-2)
    if (y > usual) page.room.keep(between(from[0], endX, from[1], y - from[1]), arrow)
    page.room.fill({ ...sign, y: y + sign.y })
    page.grow(y + sign.height / 2)
    if (note) page.write({ ...note, box: { ...note.box, y: y + note.box.y } })
    if (isKeptBack) page.advance(y)
    if (reachesLane) page.reach(arrival.to, y)
    for (const node of item.via ?? []) page.reach(node, usual)
    const ray = { ...copy, path }
    this.rays.push(ray)
    if (arrival.taken) this.waiting.set(copy, ray)
  }

  /** An ordinary arrival keeps only the order of its own lane, or most arrows of a busy story would be steep. */
  private earliestEnd({ arrival, reachesLane }: Copy): number {
    return (reachesLane ? this.page.endOf(arrival.to) : this.page.closedAt) + STEP
  }

  /** A fault that holds or delays a message is about what happens meanwhile. Its arrow therefore passes the events of all lanes. */
  private isKeptBack({ item, arrival: { to } }: Copy): boolean {
    return this.story.plan.late.some(({ at, host = to.host }) => at === item.at && host === to.host)
  }

  /** The receiver takes a message that has waited in the gap beside its lane. */
  take(copy: Copy): void {
    const [{ page }, ray] = [this, this.waiting.get(copy) as PlacedRay]
    const { to } = copy.arrival
    const [x, top] = ray.path.at(-1) as Point
    const lane = page.columns.xOf(to)
    const endX = lane + Math.sign(x - lane) * BAR_EDGE
    const way = between(x, endX, -STEP, STEP + STEP / 2)
    const y = page.room.firstFree(Math.max(top + 2 * STEP, page.endOf(to) + STEP), [way])
    page.room.fill({ ...way, y: y + way.y })
    page.reach(to, y)
    this.tracks.set(x, y)
    ray.taking = [
      [x, top],
      [x, y - STEP / 2],
      [endX, y],
    ]
  }

  /** The middle of the nearest gap between lanes that lies towards the sender. */
  private gapBefore(x: number, side: number): number {
    const { pitch, y: xOfBand } = this.page.columns
    const gaps = (x - xOfBand(1)) / pitch
    return xOfBand(1) + pitch * (side > 0 ? Math.ceil(gaps) : Math.floor(gaps))
  }

  /** A place in a gap that no other arrow uses from `top` down. Two that shared one could not be told apart below it. */
  private freeTrack(middle: number, top: number): number {
    const places = TRACKS.map((each) => middle + each)
    return places.find((each) => (this.tracks.get(each) ?? 0) < top) ?? middle
  }

  private endOf(copy: Copy, side: number, top: number): number {
    const [{ columns }, { item, arrival, fate }] = [this.page, copy]
    const lane = columns.xOf(arrival.to)
    if (waits(copy)) return this.freeTrack(this.gapBefore(lane, side), top)
    // It stops at the partition that it meets, even if that has healed by the record of its loss.
    const isCut = fate === 'cut off' && isCutAtOnce(this.story.moment, copy)
    const x = endOf(this.story.moment, columns, item, isCut ? { ...arrival, at: item.at } : arrival)
    const isOnLane = !fate && arrival.at !== NONE
    const clear = Math.max(side * (x - lane), BAR_EDGE + (isOnLane ? 0 : SIGN / 2))
    return lane + side * clear
  }

  /** The words below an arrow's end: why it fails, or its own label if it has parted from its multicast. Its y counts from that end. */
  private noteOf(
    { item, arrival, fate }: Copy,
    { named }: Sending,
    endX: number,
    side: number,
  ): Label | undefined {
    const word = fate && failureWord(this.story.moment.model, item, arrival, fate)
    // A partition has its rule and its shade, and the footnote explains its sign.
    const isTold = !word || fate === 'cut off' || named.has(word)
    const text = [arrival.label, !isTold && word].filter(Boolean).join(': ')
    if (word) named.add(word)
    if (!text) return undefined
    const { pitch, width } = this.page.columns
    const words = linesIn(text, pitch - GUTTER)
    const x = fate ? endX - side * (SIGN / 2 - 2) : endX + side * (INSET - BAR_EDGE)
    const left = clamp(side > 0 ? x : x - words.width, 0, width - words.width)
    const box = { x: left, y: SIGN / 2 + 1, width: words.width, height: words.height + 4 }
    const tone = fate ? (fate === 'refused' ? 'timer' : 'loss') : item.tone
    return { ...words, kind: 'arrow', tone, box, anchor: side > 0 ? 'start' : 'end' }
  }

  /** `usual` is the y at which it would end if it were not late. A message that waits has its track already. */
  private pathTo(end: Point, start: Point, usual: number, side: number, own?: number): Point[] {
    const [[endX, y], [x, top]] = [end, start]
    const clearOfStart = along(start, end, START / Math.hypot(endX - x, y - top))
    if (y <= usual || !this.page.room.isCrossed([clearOfStart, end])) return [start, end]
    const gap = this.gapBefore(endX + side * 2 * SIGN, side)
    const track =
      own ?? this.freeTrack(side * (x - gap) > 0 ? gap : this.gapBefore(endX, -side), top)
    const turn: Point = [track, top + (usual - top) * Math.min(1, (track - x) / (endX - x))]
    this.tracks.set(track, y)
    if (track === endX || !this.page.room.isCrossed([turn, end])) return [start, turn, end]
    return [start, turn, [track, Math.max(turn[1], y - STEP / 2)], end]
  }
}
