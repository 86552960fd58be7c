/** Places the machines of a stage. The places depend on the declaration, the machines and the room, but not on any state. */
import { scaleLinear } from 'd3-scale'
import { pointRadial } from 'd3-shape'
import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import { sum } from '../../../../base/arithmetic.ts'
import { bisect } from '../../../../base/search.ts'
import type { Side, StagePlan } from '../../../../simulation/trace/stage-plan.ts'
import type { Size } from '../scene.ts'
import { type Box, centreOf, growBox, overlap, type Point } from '../sketch.ts'
import { type Actor, bodiesOf, HEADING, type Slot, slotAt, union } from './slots.ts'

export interface PlacedMachine {
  readonly node: LessonNode
  readonly slot: Slot
  readonly box: Box
  /** On a cable, its drop runs from `port` to `tap`. */
  readonly port: Point
  readonly tap: Point
  /** The corners of a drop that leads around a break. */
  readonly bends?: readonly Point[]
}

/** The part of a site's cable that joins the machines on one side of a cut. */
export interface CablePiece {
  readonly site: number
  readonly machines: readonly PlacedMachine[]
  readonly box: Box
  /** The x of each end that is broken off. */
  readonly ends: readonly number[]
  readonly isCutOff: boolean
  /** Those of its machines that an isolation separates from the rest. */
  readonly isolated: readonly PlacedMachine[]
}

export interface StageLayout {
  readonly plan: StagePlan
  readonly scale: number
  readonly slots: readonly Slot[]
  readonly machines: ReadonlyMap<LessonNode, PlacedMachine>
  /** The further shapes of machines, which take no messages. */
  readonly parts: readonly PlacedMachine[]
  readonly bus: Box | undefined
  /** Present while they are drawn in place of the whole cable. */
  readonly pieces?: readonly CablePiece[]
}

/** At a smaller scale the stage's type would be below 9 px. */
export const LEAST_SCALE = 0.55
/** At this scale it has 11 px on a phone. */
export const LEGIBLE_SCALE = 0.73

const MARGIN = 12
const GAP = 9
/** From a machine to the middle of the cable. */
const DROP = 34
const LOW_DROP = 26
const CABLE = 12
const SITE_GAP = 44
/** The least distance between two shapes over which a message can be seen to travel. */
const WAY = 56
/** A stage is drawn at the first of these parts of its usual scale at which it fits. */
const SCALES = Array.from({ length: 120 }, (_, i) => 0.98 ** i)

interface Arrangement {
  readonly slots: readonly Slot[]
  readonly bus?: Box
  readonly fits: boolean
}
type Arrange = (
  plan: StagePlan,
  actors: readonly Actor[],
  room: Box,
  savesHeight: boolean,
) => Arrangement

const ORIGIN: Point = [0, 0]
const tierOf = ({ set, tier }: Actor): number => tier ?? set.tier ?? 0

/** A stage that `wraps` does so below this width. */
const WRAPPING_WIDTH = 560

/** The first set stays above the cable, or the first half of the only set. */
function wrapped(actors: readonly Actor[]): Actor[] {
  const nextSet = actors.findIndex(({ set }) => set !== actors[0]?.set)
  const above = nextSet < 0 ? actors.length / 2 : nextSet
  return actors.map((actor, i) => ({ ...actor, tier: i < above ? 0 : 1 }))
}

/** Divides the machines between the two sides of the cable, between two sets if they then fit into the width. */
function onBothSides(plan: StagePlan, actors: readonly Actor[], width: number): Actor[] {
  const row = actors.toSorted((a, b) => tierOf(a) - tierOf(b))
  const widths = row.map((actor) => slotAt(plan, actor, ORIGIN, 'above').extent.width + 2 * GAP)
  const widthAt = (i: number): number => Math.max(sum(widths.slice(0, i)), sum(widths.slice(i)))
  const cuts = row.map((_, i) => i).sort((a, b) => widthAt(a) - widthAt(b))
  const cut = cuts.find((i) => row[i]?.set !== row[i - 1]?.set && widthAt(i) <= width) ?? cuts[0]
  return [row.slice(0, cut), row.slice(cut)].flatMap((side, tier) =>
    side.map((actor) => ({
      ...actor,
      tier,
      inRow: side.filter(({ set }) => set === actor.set).length,
    })),
  )
}

/** Spreads slots that stand at the origin over the width. Sets are farther apart than their members. */
function spread(slots: readonly Slot[], room: Box): { xs: number[]; fits: boolean } {
  const shares = slots.map(({ set }, i): number =>
    i === 0 ? 0.5 : set === slots[i - 1]?.set ? 1 : 2,
  )
  const spare = slots.reduce((rest, { extent }) => rest - extent.width, room.width)
  const gap = spare / shares.reduce((sum, share) => sum + share, 0.5)
  let x = room.x
  const xs = slots.map(({ extent }, i) => {
    x += gap * (shares[i] ?? 0) + extent.width
    return x - extent.width - extent.x
  })
  return { xs, fits: gap >= GAP }
}

/** The rows above and below a cable that lies at the height 0. */
function rowsAlong(plan: StagePlan, actors: readonly Actor[], room: Box): Arrangement[] {
  const drop = plan.isLow ? LOW_DROP : DROP
  return (['above', 'below'] as const).map((side, tier) => {
    const own = actors.filter((actor) => Math.min(1, tierOf(actor)) === tier)
    const measured = own.map((actor) => slotAt(plan, actor, ORIGIN, side))
    const { xs, fits } = spread(measured, room)
    const slots = measured.map((slot, i) => {
      const y = side === 'above' ? -drop - slot.box.y - slot.box.height : drop - slot.box.y
      return slotAt(plan, slot, [xs[i] ?? 0, y], side)
    })
    return { slots, fits }
  })
}

/** The second site takes the width that it needs, on the right. The gateway stands between the ends of the two cables. */
function rowsOfSites(plan: StagePlan, actors: readonly Actor[], room: Box): Arrangement[] {
  const { secondSite } = plan
  const gateway = actors.find(({ nodes }) => nodes[0]?.name === secondSite?.gateway)
  if (!secondSite || !gateway) return rowsAlong(plan, actors, room)
  const far = actors.filter(({ nodes }) => secondSite.machines.includes(nodes[0]?.name ?? ''))
  const near = actors.filter((actor) => actor !== gateway && !far.includes(actor))
  const width = Math.max(
    ...rowsAlong(plan, far, room).map(({ slots }) =>
      slots.reduce((sum, { extent }) => sum + extent.width + GAP, 1),
    ),
  )
  const x = room.x + room.width - width
  const between = slotAt(plan, gateway, [x - SITE_GAP / 2, 0], 'above')
  return [
    ...rowsAlong(plan, near, { ...room, width: room.width - width - SITE_GAP }),
    { slots: [between], fits: true },
    ...rowsAlong(plan, far, { ...room, x, width }),
  ]
}

const alongCable: Arrange = (plan, actors, room) => {
  const rows = rowsOfSites(plan, actors, room)
  const slots = rows.flatMap((row) => row.slots)
  const all = union([
    { ...room, y: -DROP, height: DROP + 26 },
    ...slots.map(({ extent }) => extent),
  ])
  const middle = centreOf(room)[1] - centreOf(all)[1]
  return {
    slots: slots.map((slot) => {
      const [x, y] = centreOf(slot.body)
      return slotAt(plan, slot, [x, y + middle], slot.side)
    }),
    bus: { ...room, y: middle - CABLE / 2, height: CABLE },
    // The lines of the headings have margins of their own.
    fits: all.height <= room.height + GAP && rows.every(({ fits }) => fits),
  }
}

/** Stretches coordinates as far as every slot stays within the room. `reach` is a slot's extent on this axis. */
function stretched(
  values: readonly number[],
  reach: readonly Point[],
  start: number,
  length: number,
  most = Number.POSITIVE_INFINITY,
) {
  const limits = values.flatMap((high, i) =>
    values.flatMap((low, j) =>
      high - low > 1e-6
        ? (length - (reach[i]?.[1] ?? 0) + (reach[j]?.[0] ?? 0)) / (high - low)
        : [],
    ),
  )
  const unit = Math.max(0, Math.min(most, 100 * length, ...limits))
  const ends = values.flatMap((value, i) => (reach[i] ?? ORIGIN).map((end) => value * unit + end))
  const zero = start + (length - Math.min(...ends) - Math.max(...ends)) / 2
  return { unit, place: scaleLinear([0, 1], [zero, zero + unit]) }
}

/** Both rows of a wrapped tier have their state on the same side, or it would seem to belong to another tier. */
function sideOfTier(actors: readonly Actor[], actor: Actor): Side {
  const tiers = actors.map(tierOf)
  return 2 * tierOf(actor) > Math.min(...tiers) + Math.max(...tiers) ? 'below' : 'above'
}

/** `distortion` limits how much more one axis is stretched than the other. */
function atPoints(
  plan: StagePlan,
  actors: readonly Actor[],
  points: readonly Point[],
  room: Box,
  distortion = Number.POSITIVE_INFINITY,
): Arrangement {
  const isTurned = plan.upright === 'turned'
  const placed = isTurned ? points.map(([x, y]): Point => [y, x]) : points
  const [xs, ys] = [placed.map(([x]) => x), placed.map(([, y]) => y)]
  const middle = (Math.min(...ys) + Math.max(...ys)) / 2
  const sideOf = (i: number): Side => {
    if (plan.layout === 'tiers' && plan.upright === 'wrapped')
      return sideOfTier(actors, actors[i] as Actor)
    return !isTurned && (ys[i] ?? 0) > middle + 1e-6 ? 'below' : 'above'
  }
  const extents = actors.map((actor, i) => slotAt(plan, actor, ORIGIN, sideOf(i)).extent)
  const across = (most?: number) =>
    stretched(
      xs,
      extents.map(({ x, width }) => [x, x + width]),
      room.x,
      room.width,
      most,
    )
  const down = (most?: number) =>
    stretched(
      ys,
      extents.map(({ y, height }) => [y, y + height]),
      room.y,
      room.height,
      most,
    )
  const most = Math.max(1, Math.min(across().unit, down().unit)) * distortion
  const [x, y] = [across(most).place, down(most).place]
  const slots = actors.map((actor, i) =>
    slotAt(plan, actor, [x(xs[i] ?? 0), y(ys[i] ?? 0)], sideOf(i)),
  )
  const areClose = (a: Slot, b: Slot): boolean =>
    overlap(growBox(a.extent, GAP), b.extent) ||
    (a.set !== b.set && overlap(growBox(a.body, WAY), b.body))
  const all = union(slots.map(({ extent }) => extent))
  const isInside = all.width <= room.width + 1 && all.height <= room.height + 1
  return {
    slots,
    fits: isInside && !slots.some((a, i) => slots.slice(0, i).some((b) => areClose(a, b))),
  }
}

/** Each actor's place among those of its tier, from 0 to 1. */
function shareOf(actors: readonly Actor[], actor: Actor, offset: number): number {
  const peers = actors.filter((each) => tierOf(each) === tierOf(actor))
  return (peers.indexOf(actor) + offset) / peers.length
}

const onRing: Arrange = (plan, actors, room, savesHeight) => {
  const inner = actors.filter((actor) => tierOf(actor) > 0).length > 1 ? 0.4 : 0
  const points = actors.map((actor) =>
    pointRadial(2 * Math.PI * shareOf(actors, actor, 0), tierOf(actor) > 0 ? inner : 1),
  )
  // A low circle would leave most of a phone's width empty, and its messages no room.
  return atPoints(plan, actors, points, room, savesHeight ? 3 : 1.15)
}

/** On a phone, a tier with more machines takes two rows. */
const MOST_IN_ROW = 4

/** Every second machine of a long tier stands one row lower, so that the order from left to right is kept. */
function staggered(plan: StagePlan, actors: readonly Actor[]): Point[] {
  const heights = actors.map((actor) => {
    const peers = actors.filter((each) => tierOf(each) === tierOf(actor))
    return 2 * tierOf(actor) + (peers.length > MOST_IN_ROW ? peers.indexOf(actor) % 2 : 0)
  })
  const rows = [...new Set(heights)].sort((a, b) => a - b)
  let bottom = 0
  const ys = rows.map((row) => {
    const own = actors.filter((_, i) => heights[i] === row)
    const { y, height } = union(
      own.map((actor) => slotAt(plan, actor, ORIGIN, sideOfTier(actors, actor)).extent),
    )
    bottom += (row % 2 === 0 ? 1.5 * WAY : 2 * GAP) + height
    return bottom - height - y
  })
  return actors.map((actor, i) => [
    shareOf(actors, actor, 0.5),
    ys[rows.indexOf(heights[i] ?? 0)] ?? 0,
  ])
}

const inTiers: Arrange = (plan, actors, room) =>
  atPoints(
    plan,
    actors,
    plan.upright === 'wrapped'
      ? staggered(plan, actors)
      : actors.map((actor) => [shareOf(actors, actor, 0.5), tierOf(actor)]),
    room,
  )

/** Machines without a declared place stand in a further row. */
const inGraph: Arrange = (plan, actors, room) => {
  const unplaced = actors.filter(({ set, index }) => !set.at?.[index])
  const last = Math.max(0, ...actors.map(({ set, index }) => set.at?.[index]?.[1] ?? 0))
  const points = actors.map((actor): Point => {
    const [x = unplaced.indexOf(actor), y = last + 1] = actor.set.at?.[actor.index] ?? []
    return [x, y]
  })
  return atPoints(plan, actors, points, room)
}

const ARRANGEMENTS: Readonly<Record<StagePlan['layout'], Arrange>> = {
  cable: alongCable,
  ring: onRing,
  tiers: inTiers,
  graph: inGraph,
}

/** The side of a square stage whose shapes have their usual size. A smaller one shrinks them, to leave messages their way. */
const USUAL_SIDE = 530

export function layOutStage(
  plan: StagePlan,
  actors: readonly Actor[],
  { width, height }: Size,
  /** The least scale with which to begin, if the shapes fit. */
  wanted = 0,
): StageLayout {
  const declared = plan.wraps && width < WRAPPING_WIDTH ? wrapped(actors) : actors
  const placed =
    plan.upright && plan.layout === 'cable'
      ? onBothSides(plan, actors, width / LEAST_SCALE)
      : declared
  const top = plan.upright && plan.namesNetwork ? HEADING : 0
  const at = (scale: number): Arrangement =>
    ARRANGEMENTS[plan.layout](
      plan,
      placed,
      growBox({ x: 0, y: top, width: width / scale, height: height / scale - top }, -MARGIN),
      wanted >= LEGIBLE_SCALE,
    )
  const usual = Math.max(Math.sqrt(width * height) / USUAL_SIDE, width / 840, wanted)
  const scales = SCALES.map((each) => each * usual)
  const scale = scales[
    Math.min(
      scales.length - 1,
      bisect(0, scales.length, (i) => !at(scales[i] as number).fits),
    )
  ] as number
  const { slots, bus } = at(scale)
  const machines = slots.flatMap((slot) => {
    const [x, y] = centreOf(slot.body)
    const tap: Point = [x, bus ? centreOf(bus)[1] : y]
    const port: Point = [x, y < tap[1] ? slot.body.y + slot.body.height : slot.body.y]
    return bodiesOf(slot).map((box, i) => ({
      node: slot.nodes[i] as LessonNode,
      slot,
      box,
      port: slot.nodes[0]?.name === plan.secondSite?.gateway ? tap : port,
      tap,
    }))
  })
  return {
    plan,
    scale,
    slots,
    bus,
    parts: machines.filter(({ slot }) => slot.set.part),
    machines: new Map(
      machines.filter(({ slot }) => !slot.set.part).map((each) => [each.node, each]),
    ),
  }
}
