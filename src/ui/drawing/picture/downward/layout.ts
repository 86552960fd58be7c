/**
 * Lays a story out from the top down, in one pass. Each event goes to the first free place that is no higher than the event
 * before it, and nothing that has a place moves again. So type keeps its size, and the figure grows instead.
 */

import type { Tone } from '../../../../analysis/lesson/figure.ts'
import type { Item, LessonNode } from '../../../../analysis/lesson/model.ts'
import type { Box } from '../sketch.ts'
import { ArrowPlacer, type PlacedRay } from './arrow-placer.ts'
import { type Columns, columnsOf, GUTTER, linesIn, PADDING } from './columns.ts'
import { type Label, Page } from './page.ts'
import type { Story, StoryEvent } from './story.ts'

type EventOf<Type> = StoryEvent & { readonly type: Type }

/** It has no `bottom` if it lasts to the end of the figure. */
interface Stretch {
  readonly top: number
  bottom?: number
}

export interface Bar extends Stretch {
  readonly item: Item
  readonly tone: Tone
  /** Bars that overlap on one lane stand side by side. This counts them from the lane. */
  readonly level: number
}

export interface ColumnLayout {
  readonly columns: Columns
  readonly height: number
  readonly labels: readonly Label[]
  readonly rays: readonly PlacedRay[]
  readonly bars: readonly Bar[]
  readonly rules: readonly { readonly y: number; readonly tone: Tone }[]
  readonly waits: readonly Box[]
  readonly rounds: readonly Stretch[]
  /** The times during which a lane is cut off. */
  readonly cuts: readonly (Stretch & { readonly x: number })[]
}

/** Between a thing and the next one below it. */
const GAP = 5
/** A bar is at least this long, so that it can be told from a mark. */
const SHORTEST_BAR = 5
/** An event stands at least this much lower than one of an earlier instant. */
const LATER = 10
const END_MARGIN = 12

class Placer {
  readonly page: Page
  readonly arrows: ArrowPlacer
  readonly bars: Bar[] = []
  readonly rules: ColumnLayout['rules'][number][] = []
  readonly waits: Box[] = []
  readonly rounds: Stretch[] = []
  readonly cuts: ColumnLayout['cuts'][number][] = []
  private readonly openBars = new Map<Item, Bar>()
  /** For each lane, the bar that has ended since its latest box. */
  private readonly endedBars = new Map<LessonNode, Bar>()
  private latestNs: number | undefined
  private readonly story: Story

  constructor(story: Story) {
    this.story = story
    this.page = new Page(columnsOf(story))
    this.arrows = new ArrowPlacer(story, this.page)
  }

  place(event: StoryEvent): void {
    if (event.type === 'send' || event.type === 'box') this.stepDown(event.at)
    if (event.type === 'send') this.arrows.send(event.arrow)
    else if (event.type === 'arrive') this.arrows.arrive(event.arrow, event.copy)
    else if (event.type === 'take') this.arrows.take(event.copy)
    else if (event.type === 'box') this.placeBox(event)
    else if (event.type === 'end of bar') this.endBar(event.bar)
    else if (event.type === 'rule') this.placeRule(event)
    else if (event.type === 'wait') this.waits.push(this.placeAcross(event.text, 'muted', 'wait'))
    else if (event.type === 'round')
      this.rounds.push({ top: this.placeAcross(event.text, 'strong', 'rule').y })
    else (this.rounds.at(-1) as Stretch).bottom = this.page.closeOff(GAP).y + GAP
  }

  /** Only the events of one instant share a row. A delivery that a pause delays by 30 ms must not stand level with the others. */
  private stepDown(at: number): void {
    const ns = this.story.moment.model.trace.time(Math.floor(at))
    if (ns > (this.latestNs ?? ns)) this.page.advance(this.page.now + LATER)
    this.latestNs = ns
  }

  private placeBox({ node, text, tone, item }: EventOf<'box'>): void {
    const { page } = this
    const { pitch, xOf } = page.columns
    const words = linesIn(text, pitch - GUTTER - 2 * PADDING)
    const [width, height] = [words.width + 2 * PADDING, words.height + PADDING]
    const shape = { x: xOf(node) - width / 2, y: 0, width, height }
    // No arrow leads to a group's or a transaction's box, which may follow from an arrival on any lane.
    const after = node.isTrack ? this.story.lanes.map((lane) => page.endOf(lane)) : []
    const least = Math.max(page.endOf(node) + GAP, Math.max(page.now, ...after) - height / 2)
    const y = page.room.firstFree(least, [{ ...shape, y: -2, height: height + 2 }])
    const kind = item.type === 'span' ? 'bar' : 'mark'
    page.write({ ...words, kind, tone, box: { ...shape, y }, item })
    page.advance(y + height / 2)
    page.reach(node, y + height)
    // A state that follows another at once joins it, however far down its box has been pushed.
    const before = this.endedBars.get(node)
    const { trace } = this.story.moment.model
    if (before && item.type === 'span' && trace.time(before.item.end) === trace.time(item.at))
      before.bottom = y
    this.endedBars.delete(node)
    if (item.type !== 'span') return
    const levels = [...this.openBars.values()].flatMap((bar) =>
      bar.item.node === node ? bar.level : [],
    )
    let level = 0
    while (levels.includes(level)) level++
    const bar = { item, tone, level, top: y + height }
    this.bars.push(bar)
    this.openBars.set(item, bar)
  }

  private endBar(item: Item): void {
    const [{ page }, bar] = [this, this.openBars.get(item) as Bar]
    const least = item.end > item.at ? bar.top + SHORTEST_BAR : bar.top
    bar.bottom = Math.max(least, page.endOf(item.node), page.now)
    page.reach(item.node, bar.bottom)
    this.openBars.delete(item)
    this.endedBars.set(item.node, bar)
  }

  /** Everything earlier lies above it, and everything later below. Returns its room. */
  private placeAcross(text: string, tone: Tone, kind: 'rule' | 'wait'): Box {
    const { page } = this
    const words = linesIn(text, page.columns.width - 4 * PADDING)
    const room = page.closeOff(words.height + PADDING)
    const box = { ...room, x: PADDING, width: words.width + 2 * PADDING }
    page.write({ ...words, kind, tone, box })
    return room
  }

  private placeRule({ text, tone, cutOff }: EventOf<'rule'>): void {
    const room = this.placeAcross(text, tone, 'rule')
    const y = room.y + room.height / 2
    this.rules.push({ y, tone })
    if (!cutOff) return
    for (const cut of this.cuts) cut.bottom ??= y
    for (const node of this.story.lanes)
      if (!node.isTrack && cutOff.includes(node.host))
        this.cuts.push({ x: this.page.columns.xOf(node), top: y })
  }
}

export function layOutColumns(story: Story): ColumnLayout {
  const placer = new Placer(story)
  for (const event of story.events) placer.place(event)
  const { page, arrows, bars, rules, waits, rounds, cuts } = placer
  const { columns, labels, bottom } = page
  const marks = { bars, rules, waits, rounds, cuts }
  return { columns, height: bottom + END_MARGIN, labels, rays: arrows.rays, ...marks }
}
