/**
 * The room that events take. Lanes and the gaps between them are horizontal bands; each event goes to
 * the first x at which its label clears everything already in its band, so labels cannot overlap.
 * Lane n is band 2n, and the gap below it is band 2n + 1.
 */

import type { Cycle } from '../../../../analysis/lesson/model.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { boxAround } from '../sketch.ts'
import { textWidth } from '../text.ts'
import {
  AFTER_WRITE,
  BRACKET,
  BREAK,
  CLEARANCE,
  HEAD,
  RIBBON,
  SIGN,
  WIDEST_WAIT,
  WRITE_SLANTS,
} from './band-sizes.ts'
import {
  afterBarStarts,
  afterEarlier,
  afterEnclosed,
  afterMark,
  endsBar,
  pastWait,
  ringOf,
} from './clearance.ts'
import { crossingOf, gapsPassed, type Way } from './crossing.ts'
import {
  type Bracket,
  type Break,
  type Grid,
  isStopped,
  labelSize,
  laneY,
  roundsWidth,
  type Slot,
  type Style,
  type Tick,
  type WaitBand,
} from './grid.ts'
import type { Entry, Gap, Group } from './groups.ts'
import { clearEnd } from './late-arrows.ts'
import { arrivalTime, type Wait } from './timing.ts'

type Start = Pick<Slot, 'isAligned' | 'isCarried'>

export class Bands {
  readonly slots = new Map<Entry, Slot>()
  readonly ticks: Tick[] = []
  readonly brackets: Bracket[] = []
  readonly breaks: Break[] = []
  readonly waits: WaitBand[] = []
  private readonly edges: number[]
  readonly grid: Grid
  readonly style: Style
  private readonly step: number
  /** Arrows may start on a span's label; arrowheads and other labels must stay clear of it. */
  private readonly spanLabels = new Map<number, number>()
  /** The first x at which a message may leave a lane after its last forced write. */
  private readonly afterWrites = new Map<number, number>()
  private readonly bars = new Map<number, Entry['item']>()
  private readonly barStarts: { readonly time: number; readonly x: number }[] = []
  private lastWriteEnd?: { readonly time: number; readonly x: number }
  private readonly marks = new Map<number, { readonly time: number; readonly middle: number }>()
  private readonly lastOf = new Map<Group, Slot>()
  /** The bars from whose ends a message has left. */
  private readonly endedBySending = new Set<Entry['item'] | undefined>()
  private lastArrival = { time: 0, x: 0 }
  private latest: Entry['item'] | undefined
  /** The last arrival of a ribbon's first frame. A wait begins after it, or the frame would seem to fly during the wait. */
  private firstFrame = { at: 0, x: 0 }
  private opened = 0
  private x: number
  /** An explanation or a history also keeps labels clear of late arrows and of the signs of failures. */
  private readonly isStrict: boolean

  constructor(grid: Grid, style: Style, isStrict: boolean) {
    this.isStrict = isStrict
    this.grid = grid
    this.style = style
    this.step = style.slant / 6
    this.x = grid.left
    this.edges = new Array<number>(2 * grid.all.length).fill(grid.left)
  }

  get right(): number {
    return Math.max(...this.edges, this.ticks.at(-1)?.reach ?? 0)
  }

  free(band: number): number {
    return (this.edges[band] ?? 0) + CLEARANCE
  }
  private take(band: number, x: number): void {
    this.edges[band] = Math.max(this.edges[band] ?? 0, x)
  }
  private tick(at: number, x: number, reach = x): void {
    this.x = Math.max(this.x, x)
    this.ticks.push({ at, x: this.x, reach: Math.max(reach, this.ticks.at(-1)?.reach ?? 0) })
  }
  private add(entry: Entry, x: number, box?: Slot['box'], how: Start = {}): void {
    // Spreading the entry here is several times slower, and a layout makes thousands of slots.
    const { item, source, group, text } = entry
    const { isAligned = false, isCarried = false } = how
    const slot = { item, source, group, text, x, box, isAligned, isCarried, endXs: [], takenXs: [] }
    this.slots.set(entry, slot)
    this.lastOf.set(entry.group, slot)
    this.latest = item
  }

  private freeOfLabels(band: number): number {
    return Math.max(this.free(band), (this.spanLabels.get(band) ?? 0) + CLEARANCE)
  }

  /** Bars of one instant begin together. So does a crash or a restart, on all the lanes of its machine. */
  private earliest({ type, power, node, at }: Entry['item']): number {
    const isTogether =
      type === 'span' &&
      [this.barStarts.at(-1), this.lastWriteEnd].some(
        (last) => last?.time === this.grid.timeOf(at) && last.x === this.x,
      )
    if (!power) return this.x + (isTogether ? 0 : this.step)
    if (this.latest?.power && this.latest.at === at) return this.x
    const edges = this.grid.all.map((lane, i) =>
      lane.some(({ host }) => host === node.host) ? this.freeOfLabels(2 * i) : 0,
    )
    return Math.max(this.x + this.step, ...edges)
  }

  /** A mark, the start of a span, or a message that stays within a shared lane. */
  private place(entry: Entry, band: number, least = 0): void {
    const [width, height] = labelSize(entry, this.grid, this.style.size, this.style.wraps)
    const ring = ringOf(entry, this.style)
    const x = Math.max(least, this.earliest(entry.item), this.freeOfLabels(band) + ring)
    if (this.lastOf.has(entry.group)) {
      this.add(entry, this.x)
      return
    }
    this.add(entry, x, boxAround([x + width / 2, this.grid.y(band)], width, height))
    this.takeBeside(band, x + width + ring, height, entry.item.type !== 'span')
    if (entry.item.type === 'mark')
      this.marks.set(band, { time: this.grid.timeOf(entry.item.at), middle: x + width / 2 })
    if (entry.item.type !== 'span') this.take(band, x + width + ring)
    else {
      this.spanLabels.set(band, x + width)
      this.bars.set(band, entry.item)
      this.barStarts.push({ time: this.grid.timeOf(entry.item.at), x })
    }
    this.tick(entry.item.at, x, x + width)
  }

  /** A bar that began before the diagram does is drawn from the left edge, and takes no time there. */
  carry(entry: Entry): void {
    const { left, laneOf, y } = this.grid
    const band = 2 * laneOf(entry.item.node)
    const [width, height] = labelSize(entry, this.grid, this.style.size)
    const x = this.spanLabels.get(band) ?? left
    const box = boxAround([x + width / 2, y(band)], width, height)
    this.add(entry, left, box, { isCarried: true })
    this.takeBeside(band, x + width, height, false)
    this.spanLabels.set(band, x + width)
    this.bars.set(band, entry.item)
    this.tick(entry.item.at, left, x + width)
  }

  /** Between close rows, a label on a lane reaches into the gaps where the other labels are. */
  private takeBeside(band: number, x: number, height: number, isMark: boolean): void {
    const isClose = this.grid.isCompact && this.grid.pitch < 2 * height - 4
    if (isClose && (isMark || this.isStrict))
      for (const gap of [band - 1, band + 1]) if (gap >= 0) this.take(gap, x)
  }

  /** A crash that ends the range follows all else, or the machine would seem to have been down during it. */
  closeWith(entry: Entry): void {
    const isFirst = !this.ticks.at(-1)?.isClosing
    this.place(entry, 2 * this.grid.laneOf(entry.item.node), isFirst ? this.right + CLEARANCE : 0)
    this.ticks.push(...this.ticks.splice(-1).map((tick) => ({ ...tick, isClosing: true })))
  }

  /** The gaps that a message crosses, how far it has advanced in each, and the first x at which it can leave. */
  private wayOf({ item }: Entry): Way {
    const { own, ends, gaps, farthest, advance } = crossingOf(item, this.grid, this.style.slant)
    const sentNs = this.grid.timeOf(item.at)
    const earliest = Math.max(
      this.x + this.step,
      this.free(own),
      this.afterWrites.get(own) ?? 0,
      ...ends.map((band) => afterMark(this.marks.get(band), sentNs)),
      endsBar(this.bars.get(own), item.at, this.grid)
        ? Math.max(this.spanLabels.get(own) ?? 0, afterEarlier(this, sentNs, true))
        : 0,
      ...gaps.map((gap) => this.free(gap) - advance(gap) / 2),
    )
    return { own, ends, gaps, farthest, advance, earliest }
  }

  private leave({ own, gaps, advance }: Way, x: number): void {
    for (const gap of gaps) this.take(gap, x + advance(gap))
    this.take(own, x)
  }

  /** Messages from different lanes leave at one x. Each label stands just before its arrow, where the others do not pass. */
  startTogether(entries: readonly Entry[]): void {
    const starts = entries.map((entry) => {
      const way = this.wayOf(entry)
      const band = way.gaps.find((gap) => Math.abs(gap - way.own) === 1) ?? way.own
      const [width, height] = labelSize(entry, this.grid, this.style.size, this.style.wraps)
      return { entry, way, band, width, height, lead: width - way.advance(band) / 2 }
    })
    const x = Math.max(
      ...starts.flatMap(({ way, band, lead }) => [way.earliest, this.free(band) + lead]),
    )
    for (const { entry, way, band, width, height, lead } of starts) {
      const box = boxAround([x - lead + width / 2, this.grid.y(band)], width, height)
      this.add(entry, x, box, { isAligned: true })
      this.leave(way, x)
      if (entry.item.at >= (this.ticks.at(-1)?.at ?? 0))
        this.tick(entry.item.at, x, x + this.style.slant / 2)
    }
  }

  start(entry: Entry): void {
    const { item, group } = entry
    const { size, slant, wraps } = this.style
    const way = this.wayOf(entry)
    const { own, gaps, farthest, advance } = way
    if (gaps.length === 0) {
      this.place(entry, own)
      return
    }
    const previous = this.lastOf.get(group)
    let x = way.earliest
    if (previous && group.type === 'fan') x = previous.x
    const isLost = this.isStrict && item.arrivals.some(({ lost }) => lost)
    // The arrows of a sheaf overlap only if their messages are in flight together.
    if (previous && group.type === 'sheaf')
      x = Math.max(this.x, this.free(own) + (isLost ? 2 * SIGN : 2 * HEAD + this.step))
    if (previous) this.add(entry, x)
    else {
      const [width, height] = labelSize(entry, this.grid, size, wraps)
      // Between compact rows a label would hide its arrow, and on a partition's line its sign. It then stands just before.
      const { isCompact, pitch } = this.grid
      const before = isCompact
        ? (slant / farthest / pitch) * height
        : isStopped(item, this.grid)
          ? slant / farthest / 2 + 2
          : 0
      const offset = before && width / 2 + before
      const half = width / 2 + ringOf(entry, this.style)
      const xWith = (gap: number): number =>
        Math.max(x, this.free(gap) + half + offset - advance(gap))
      const [band = 0] = gaps.toSorted(
        (a, b) => Math.abs(a - own) - Math.abs(b - own) || xWith(a) - xWith(b),
      )
      x = xWith(band)
      if (this.grid.separatesArrivals) this.moveBar(own, this.grid.timeOf(item.at), x - HEAD)
      this.add(entry, x, boxAround([x + advance(band) - offset, this.grid.y(band)], width, height))
      this.take(band, x + advance(band) + (offset ? 2 * HEAD : half))
    }
    this.leave(way, x)
    if (endsBar(this.bars.get(own), item.at, this.grid)) this.endedBySending.add(this.bars.get(own))
    this.tick(item.at, x, x + slant / 2)
  }

  /** A bar that a machine begins by itself, with a message, moves up to that message. The map's band changes there. */
  private moveBar(band: number, time: number, x: number): void {
    const entry = [...this.slots.keys()].at(-1)
    const first = this.ticks.find(({ at }) => this.grid.timeOf(at) === time)
    if (!entry || entry.item !== this.bars.get(band) || first?.at !== entry.item.at) return
    if (first !== this.ticks.at(-1) || x < first.x + this.step) return
    this.ticks.pop()
    this.lastOf.delete(entry.group)
    this.spanLabels.delete(band)
    this.place(entry, band, x)
  }

  private headOn(band: number): number {
    const nearest = Math.max(this.free(band), this.spanLabels.get(band) ?? 0) + HEAD
    // Spare room also separates arrowheads, so that the order of arrival can be seen.
    return Math.max(nearest, (this.edges[band] ?? 0) + 1.5 * this.step)
  }

  private afterLastArrival(at: number): number {
    const { time, x } = this.lastArrival
    const isLater = this.grid.separatesArrivals && time < this.grid.timeOf(at)
    return isLater ? x + Math.max(this.step, 2 * HEAD) : 0
  }

  /** An arrival of a message, or the end of a span. */
  finish(entry: Entry, at: number, arrival: number): void {
    const { item, x: start, box, endXs } = this.slots.get(entry) as Slot
    const receiver = item.arrivals[arrival]?.to ?? item.node
    const band = 2 * this.grid.laneOf(receiver)
    // A multicast to a shared lane is one arrow, however many machines receive it.
    const twin = item.arrivals.findIndex(
      ({ to }, i) => endXs[i] !== undefined && to !== receiver && 2 * this.grid.laneOf(to) === band,
    )
    if (twin >= 0) {
      endXs[arrival] = endXs[twin] as number
      return
    }
    const isBar = item.type === 'span'
    const padding = this.endedBySending.has(item) ? 0 : this.step
    const x = Math.max(
      this.x,
      isBar ? (box ? box.x + box.width : start) + padding : start + this.style.slant,
      band === 2 * this.grid.laneOf(item.node)
        ? afterEnclosed(this.slots.values(), band, at, this.grid)
        : this.headOn(band),
      isBar ? afterBarStarts(this.barStarts, this.grid.timeOf(at)) : this.afterLastArrival(at),
      afterEarlier(this, arrivalTime(item, at, this.grid.timeOf), isBar),
      clearEnd(this, entry, arrival),
    )
    if (!isBar && this.grid.separatesArrivals) this.lastArrival = { time: this.grid.timeOf(at), x }
    endXs[arrival] = x
    this.take(band, x + HEAD)
    // The next label stands before its arrow, where it would cover the end of this one.
    const side = Math.sign(2 * this.grid.laneOf(item.node) - band)
    if (this.grid.isCompact && side !== 0) this.take(band + side, x)
    if (this.isStrict && side !== 0)
      for (const [gap, reach] of gapsPassed(item, arrival, [start, x], this.grid))
        this.take(gap, reach)
    this.tick(at, x)
  }

  /** A forced write grows with the arrows. Otherwise one arrow that passes meanwhile would double its length. */
  endWrite(entry: Entry, at: number): void {
    const { item, x } = this.slots.get(entry) as Slot
    const band = 2 * this.grid.laneOf(item.node)
    if (!this.style.hasShortWrites) this.take(band, x + WRITE_SLANTS * this.style.slant)
    this.tick(at, this.free(band))
    this.lastWriteEnd = { time: this.grid.timeOf(at), x: this.x }
    if (this.grid.separatesArrivals) this.afterWrites.set(band, this.x + AFTER_WRITE)
  }

  endWait(entry: Entry, at: number, arrival: number): void {
    const { item, endXs, takenXs } = this.slots.get(entry) as Slot
    const band = 2 * this.grid.laneOf(item.arrivals[arrival]?.to ?? item.node)
    const after = afterEarlier(this, this.grid.timeOf(at), false)
    const x = Math.max(this.x, after, this.headOn(band), (endXs[arrival] ?? 0) + 3 * HEAD)
    takenXs[arrival] = x
    this.take(band, x + HEAD)
    this.tick(at, x)
  }

  /** The far edge of a ribbon has a place of its own, so that the ribbon reaches no further than its frames do. */
  edgeOfRibbon(entry: Entry, at: number): void {
    const { node, arrivals } = entry.item
    const width = clamp(this.style.slant / 3, ...RIBBON)
    const { takenXs = [], endXs = [] } = this.slots.get(entry) ?? {}
    const arrived = takenXs[0] ?? endXs[0]
    const isFirst = arrived === undefined
    const band = 2 * this.grid.laneOf(isFirst ? node : (arrivals[0]?.to ?? node))
    const shift = pastWait(this.slots.get(entry), this.waits.at(-1))
    const least = isFirst ? this.free(band) : arrived + Math.max(width, shift)
    const x = Math.max(this.x + this.step, least)
    if (isFirst) this.firstFrame = { at: entry.item.outerFrame?.at ?? at, x: x + this.style.slant }
    this.take(band, x + (isFirst ? width - CLEARANCE : HEAD))
    this.tick(at, x)
  }

  wait(wait: Wait): void {
    const { size, slant } = this.style
    const x = Math.max(this.right + CLEARANCE, this.firstFrame.at < wait.at ? this.firstFrame.x : 0)
    const width = Math.max(textWidth(wait.text, size - 1) + 6, Math.min(slant, WIDEST_WAIT))
    this.waits.push({ ...wait, x, width })
    this.x = x + width
    this.edges.fill(this.x)
  }

  advanceTo(x: number): void {
    this.x = Math.max(this.x, x)
  }

  skip(gap: Gap, isLast: boolean): void {
    this.breaks.push({ ...gap, x: this.right + BREAK / 2 })
    if (isLast) this.tick(gap.at, this.right + BREAK)
    else this.x = this.right + BREAK
  }

  open(): void {
    this.opened = Math.max(this.x, this.right) + BRACKET / 2
    this.x = this.opened + BRACKET
    this.edges.fill(this.x)
  }

  close(cycle: Cycle, round: readonly Entry[], at: number, rounds: number): void {
    const ys = round
      .flatMap(({ item }) => [item.node, ...item.arrivals.map(({ to }) => to)])
      .map((node) => laneY(this.grid, node))
    const [x, y, right] = [this.opened, Math.min(...ys) - 18, this.right + BRACKET]
    this.brackets.push({ cycle, box: { x, y, width: right - x, height: Math.max(...ys) + 18 - y } })
    const end = right + roundsWidth(rounds, this.style.size + 2) + CLEARANCE
    this.edges.fill(end)
    this.tick(at, end)
  }
}
