/** What encloses several machines: the heading of a set, and the cut of a partition. */

import {
  ONLY_FRAMES_BLOCKED,
  partitionsAt,
  passesSignals,
  sideOf,
} from '../../../../analysis/lesson/cable.ts'
import { betweenSides } from '../../../../analysis/wording/member-lists.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { rangeName } from '../alike.ts'
import { breakX, drawBreak, gapOf } from '../machines/network.ts'
import type { Moment } from '../moment.ts'
import {
  type Box,
  boxAround,
  centreOf,
  growBox,
  overlap,
  type Point,
  type Sketch,
  type Target,
} from '../sketch.ts'
import { textWidth } from '../text.ts'
import { LINE, TYPE } from './kit.ts'
import type { PlacedMachine, StageLayout } from './layout.ts'
import { linesOf } from './lines.ts'
import { distance, lengthOf, routeOf, routeUpTo, stretchesIn } from './routes.ts'
import { union } from './slots.ts'

/** The room beside a heading for the sign that it opens a menu. */
const MENU_SIGN = 10

export const boxOf = ({ slot, box }: PlacedMachine): Box => (slot.set.crowd ? box : slot.box)

/** Joins machines for as long as their common box holds no other machine, and does not cross the cable. */
export function clusters(
  { machines, bus }: StageLayout,
  members: readonly PlacedMachine[],
): PlacedMachine[][] {
  const others = [...machines.values()].filter((each) => !members.includes(each)).map(boxOf)
  const obstacles = bus ? [bus, ...others] : others
  const found: PlacedMachine[][] = []
  for (const member of members) {
    const own = found.find((cluster) => {
      const box = union([...cluster, member].map(boxOf))
      return !obstacles.some((obstacle) => overlap(box, obstacle))
    })
    if (own) own.push(member)
    else found.push([member])
  }
  return found.sort((a, b) => b.length - a.length)
}

/** The height of a heading's button on the screen, however small the stage is drawn. */
const MENU_HEIGHT = 26

/** Returns the headings that open a menu. They follow the machines in the keyboard's order. */
export function drawHeadings(
  sketch: Sketch,
  { highlights }: Moment,
  { plan, slots, bus, scale }: StageLayout,
): Target[] {
  const menus: Target[] = []
  const sideOf = ({ side, inRow, tier }: StageLayout['slots'][number]): string =>
    inRow ? (tier ? 'below' : 'above') : side
  // A set that stands on both sides of the cable has a heading on each.
  const rows = plan.machines.flatMap((set) => {
    const members = slots.filter((slot) => slot.set === set)
    const sides = groupBy(members, (slot) => slot.inRow !== undefined && sideOf(slot))
    return [...sides.values()].map((own) => ({ set, own, members }))
  })
  for (const { set, own, members } of rows) {
    // The cards call like machines `S1–S5`, so a stored step may highlight that name.
    const range = rangeName(members.flatMap(({ nodes }) => nodes))
    if (members.length > 1 && highlights.patterns.includes(range))
      for (const { body } of own) sketch.highlight(body, [range])
    if (!set.label || !own[0]) continue
    const all = union(own.map(({ extent }) => extent))
    const side = sideOf(own[0])
    // Along a cable, the headings of one side share a line.
    const row = bus
      ? union(slots.filter((slot) => sideOf(slot) === side).map(({ extent }) => extent))
      : all
    const y = side === 'below' ? row.y + row.height - 8 : row.y + 6
    const half = textWidth(set.label, TYPE) / 2
    // On a turned stage, the messages from above pass through the middle.
    const isInWay = plan.upright === 'turned' && slots.some(({ box }) => box.y + box.height < all.y)
    const x = isInWay ? Math.max(half, centreOf(all)[0] - half - 24) : centreOf(all)[0]
    const arm = (all.width - textWidth(set.label, TYPE)) / 2 - 6 - (set.countedBy ? MENU_SIGN : 0)
    const tick = side === 'below' ? -6 : 6
    if (bus && own.length > 1 && arm > 0)
      sketch.path(
        `M${all.x} ${y + tick}V${y}h${arm}M${all.x + all.width} ${y + tick}V${y}h${-arm}`,
        { stroke: 'line-strong' },
      )
    sketch.drawn.push({ type: 'heading', label: set.label, slots: own })
    sketch.text([x, y], set.label, { size: TYPE, anchor: 'middle', ink: 'ink-2' })
    const box = boxAround([x, y], textWidth(set.label, TYPE), TYPE)
    sketch.highlight(box, highlights.of(set.label))
    if (set.countedBy)
      menus.push({
        type: 'heading',
        entity: set.countedBy,
        label: set.label,
        description: `${set.label}: add or remove a machine`,
        box: boxAround([x + MENU_SIGN / 2, y], box.width + MENU_SIGN, MENU_HEIGHT / scale),
      })
  }
  return menus
}

/** Writes a word above, below or beside a box, or on its edge, if possible clear of the signs, and returns the word's place. */
function drawCaption(
  sketch: Sketch,
  box: Box,
  text: string,
  signs: readonly Box[],
  crossings: readonly Box[] = [],
): Box {
  const width = textWidth(text, TYPE) + 8
  const x = clamp(centreOf(box)[0], width / 2, sketch.width - width / 2)
  const ys = [box.y + box.height + 7, box.y - 7, box.y + box.height, box.y]
  const shifts = [0, -1, 1, -2, 2].map((i) => (i * width) / 2)
  const places = shifts
    .filter((shift) => Math.abs(shift) <= box.width / 2)
    .flatMap((shift) => ys.map((y) => boxAround([x + shift, y], width, LINE)))
  const beside = [1, -1]
    .map((side) =>
      boxAround([x + (side * (box.width + width + 4)) / 2, centreOf(box)[1]], width, LINE),
    )
    .filter((each) => !sketch.targets.some((target) => overlap(target.box, each)))
  const clear = [...places, ...beside].filter((each) => !signs.some((sign) => overlap(sign, each)))
  const aside = clear.filter((each) => !crossings.some((crossing) => overlap(crossing, each)))
  const place = sketch.firstFree([...aside, ...clear, ...places])
  if (place) sketch.label(place, text, 'loss')
  return place ?? boxAround([x, box.y], LINE, LINE)
}

type Cut = ReturnType<typeof partitionsAt>[number]

/** The two sides of a partition, of which the smaller comes first. */
const sidesOf = ({ machines }: StageLayout, cut: Cut): PlacedMachine[][] =>
  ['1', '0']
    .map((side) => [...machines.values()].filter(({ node }) => sideOf([cut], node) === side))
    .sort((a, b) => a.length - b.length)

const outlineOf = (cluster: readonly PlacedMachine[]): Box => growBox(union(cluster.map(boxOf)), 7)

/** The places at which messages can meet an outline. A caption that avoids them all need never make way for one. */
function crossingsOf(layout: StageLayout, cluster: readonly PlacedMachine[]): Box[] {
  const outline = outlineOf(cluster)
  const others = [...layout.machines.values()].filter((each) => !cluster.includes(each))
  return cluster
    .flatMap((own) =>
      others.flatMap((other) => [
        stretchesIn(routeOf(layout, own, other), outline).at(-1)?.[1],
        stretchesIn(routeOf(layout, other, own), outline)[0]?.[0],
      ]),
    )
    .flatMap((point) => (point ? boxAround(point, LINE, LINE) : []))
}

/** A line draws its own cut. */
const isOnLine = (moment: Moment, layout: StageLayout, cut: Cut): boolean =>
  !cut.isolated && linesOf(moment, layout).some(({ entity }) => entity === cut.network)

/** The part of a route that lies before the outline of the partition that separates its ends at a record, if one is drawn. */
export function partBeforeOutline(
  moment: Moment,
  layout: StageLayout,
  ends: readonly [from: PlacedMachine, to: PlacedMachine],
  route: readonly Point[],
  at: number,
): number | undefined {
  const [from, to] = ends
  const cut = partitionsAt(moment.model, at).find(
    (each) => sideOf([each], from.node) !== sideOf([each], to.node),
  )
  return cut && partBeforeCut(moment, layout, ends, route, cut)
}

/** A message stops this far from the middle of a break in the cable. */
export const BEFORE_BREAK = 22

/** The part of a route that lies before a partition's outline, or before its break in the cable. */
export function partBeforeCut(
  moment: Moment,
  layout: StageLayout,
  ends: readonly [from: PlacedMachine, to: PlacedMachine],
  route: readonly Point[],
  cut: Cut,
): number | undefined {
  const [from] = ends
  const { machines, bus } = layout
  if (isOnLine(moment, layout, cut)) return undefined
  const gap = bus && !layout.pieces && gapOf({ cards: [...machines.values()], bus }, cut)
  if (gap) {
    const onCable = Math.abs((gap[0] + gap[1]) / 2 - from.tap[0]) - BEFORE_BREAK
    return (distance(from.port, from.tap) + onCable) / lengthOf(route)
  }
  const cluster = clusters(layout, sidesOf(layout, cut)[0] ?? []).find((each) =>
    ends.some((end) => each.includes(end)),
  )
  if (!cluster) return undefined
  const outline = outlineOf(cluster)
  const stride = 2 / Math.max(2, lengthOf(route))
  for (let part = stride; part < 1; part += stride) {
    const tip = boxAround(routeUpTo(route, part).at(-1) as Point, 1, 1)
    if (overlap(outline, tip) !== cluster.includes(from)) return part
  }
  return undefined
}

/** A side may need several outlines. Each then names the rest, or its machines would seem unable to reach them. */
function cutOffWords(cluster: readonly PlacedMachine[], side: readonly PlacedMachine[]): string {
  const [other, ...more] = side.filter((each) => !cluster.includes(each))
  if (!other) return 'cut off'
  return `cut off with ${more.length > 0 ? `${more.length + 1} others` : other.node.name}`
}

/** A partition breaks the cable if that separates its sides. Otherwise it encloses the smaller side. */
export function drawPartitions(
  sketch: Sketch,
  moment: Moment,
  layout: StageLayout,
  signs: readonly Box[],
): void {
  const { model, prefix, highlights, show } = moment
  const { bus } = layout
  const all = [...layout.machines.values()]
  const taken = [...signs, ...(layout.pieces ?? []).map(({ box }) => box)]
  for (const cut of partitionsAt(model, prefix)) {
    if (isOnLine(moment, layout, cut)) continue
    const [smaller = [], larger = []] = sidesOf(layout, cut)
    const isBreak = !passesSignals(model, cut)
    const gap = bus && isBreak && !layout.pieces && gapOf({ cards: all, bus }, cut)
    const places = gap
      ? [
          drawCaption(
            sketch,
            growBox(drawBreak(sketch, bus, breakX(moment, { cards: all, bus }, cut, gap), ''), 5),
            'partition',
            signs,
          ),
        ]
      : clusters(layout, smaller).flatMap((cluster, i) => {
          const box = outlineOf(cluster)
          sketch.rect(box, { stroke: 'loss', weight: 3, dashed: true }, 16)
          // Their piece of the cable already shows that the outlines belong together.
          if (layout.pieces && !cut.isolated)
            return i === 0 ? drawCaption(sketch, growBox(box, -6), 'cut off', taken) : []
          return drawCaption(
            sketch,
            layout.pieces ? growBox(box, -6) : box,
            isBreak ? cutOffWords(cluster, smaller) : ONLY_FRAMES_BLOCKED,
            show.mode === 'sandbox' ? [...taken, ...sketch.signs] : taken,
            show.mode === 'sandbox' ? crossingsOf(layout, cluster) : [],
          )
        })
    const sides = [smaller, larger].map((side) => side.map(({ node }) => node.name).join(', '))
    for (const box of places.slice(0, 1)) {
      sketch.highlight(box, highlights.of('partition'))
      const description = `Heal the partition ${betweenSides(sides)}`
      sketch.targets.push({
        type: 'partition',
        entity: model.trace.nameOf(cut.network),
        label: 'partition',
        description,
        box,
      })
    }
  }
}
