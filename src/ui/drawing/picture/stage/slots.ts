/** Matches a stage's declaration with a run's machines, and measures the room that each needs. */
import type { LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { ringTimerOf } from '../../../../analysis/sandbox/ring-timer.ts'
import { identityMatcher } from '../../../../simulation/trace/matching.ts'
import type { MachineSet, Side, StagePlan, Thing } from '../../../../simulation/trace/stage-plan.ts'
import { type Box, boxAround, centreOf, growBox, type Point } from '../sketch.ts'
import { textWidth } from '../text.ts'
import { BODIES, TIMER_RING } from './bodies.ts'
import { CELL_INSET, LARGE_TYPE, TYPE, thingHeight } from './kit.ts'

export const NAME_LINE = 25
export const HEADING = 24
/** How many outlines of `sets` a machine has room for, and the distance between them. */
export const SETS_MAX = 2
export const SET_PADDING = 7
const USUAL_WIDTH = 96
const PADDING = 5
const NARROW_CROWD = 480
const CROWD_COLUMNS = 5
const CROWD_PITCH = 64

/** One machine, or a whole crowd, before it has a place. */
export interface Actor {
  readonly set: MachineSet
  readonly nodes: readonly LessonNode[]
  /** Its place in its set, and the number of machines in that set. */
  readonly index: number
  readonly peers: number
  /** It replaces the tier of its set. */
  readonly tier?: number
  /** How many machines share its heading, if its set is divided. */
  readonly inRow?: number
}

export interface Slot extends Actor {
  readonly side: Side
  /** The shape, with its timer. Messages travel between these boxes. */
  readonly body: Box
  /** The shape and the things outside it. */
  readonly box: Box
  /** The same with room for headings. */
  readonly extent: Box
  readonly name: Point
  readonly things: readonly {
    readonly thing: Thing
    readonly box: Box
    readonly isInside: boolean
  }[]
}

export const nameOf = ({ part }: MachineSet, { name }: LessonNode): string =>
  part ? `${name} ${part}` : name

export function union(boxes: readonly Box[]): Box {
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))]
  const right = Math.max(...boxes.map((box) => box.x + box.width))
  const bottom = Math.max(...boxes.map((box) => box.y + box.height))
  return { x, y, width: right - x, height: bottom - y }
}

/** Adds a heading's room at the edge that faces away from the messages. */
export const withHeading = (box: Box, side: Side, height = HEADING): Box => ({
  ...box,
  y: box.y - (side === 'below' ? 0 : height),
  height: box.height + height,
})

const isInvolved = (
  { traffic, outages, partitions }: LessonModel,
  node: LessonNode,
  set: MachineSet,
): boolean =>
  outages.some(({ host }) => host === node.host) ||
  partitions.some(({ isolated }) => isolated?.includes(node.host)) ||
  (!set.background && traffic.all.some((item) => item.node === node))

/** Each machine belongs to the first set that names it. `named` are the machines that the step asks for. */
export function actorsOf(model: LessonModel, plan: StagePlan, named: readonly string[]): Actor[] {
  const rest = new Set(model.cards)
  const others: MachineSet = { names: ['*'], outside: [{ state: 'status', room: 2 }] }
  return [...plan.machines, others].flatMap((set) => {
    const own = set.names
      .map(identityMatcher)
      .flatMap((matches) =>
        model.cards.filter((node) => matches(node.name) && (set.part || rest.delete(node))),
      )
    const nodes = own.filter(
      (node) =>
        !(set.optional || set.background) ||
        named.includes(node.name) ||
        isInvolved(model, node, set),
    )
    const parts = set.crowd && nodes.length > 0 ? [nodes] : nodes.map((node) => [node])
    return parts.map((part) => ({
      set,
      nodes: part,
      index: own.indexOf(part[0] as LessonNode),
      peers: own.length,
    }))
  })
}

/** Many machines that show nothing but their status can stand together as a crowd, which needs less width. */
export function withCrowds(plan: StagePlan, actors: readonly Actor[]): StagePlan {
  const machines = plan.machines.map((set) => {
    const count = actors.filter((actor) => actor.set === set).length
    const isPlain = !set.outside && (set.inside ?? []).every(({ state }) => state === 'status')
    const crowd = [CROWD_COLUMNS * CROWD_PITCH, Math.ceil(count / CROWD_COLUMNS) * CROWD_PITCH]
    return isPlain && count > CROWD_COLUMNS ? { ...set, crowd } : set
  })
  return { ...plan, machines }
}

const heightOf = (things: readonly Thing[]): number =>
  things.reduce((sum, thing) => sum + thingHeight(thing), 0)

function stack(
  things: readonly Thing[],
  [x, top]: Point,
  width: number,
  isInside: boolean,
): Slot['things'] {
  return things.map((thing, i) => {
    const y = top + heightOf(things.slice(0, i)) + thingHeight(thing) / 2
    return { thing, isInside, box: boxAround([x, y], thing.width ?? width, thingHeight(thing)) }
  })
}

/** Equal rows of cells without labels describe the same entries, as the terms and the commands of a log do. */
const isOneTable = (upper: Thing | undefined, lower: Thing | undefined): boolean =>
  [upper, lower].every((row) => row?.as === 'cells' && !row.label && (row.room ?? 1) > 1) &&
  upper?.room === lower?.room &&
  upper?.width === lower?.width

/** Above a machine the things run upwards, but the rows of a table keep their order. */
function upwards(things: readonly Thing[]): Thing[] {
  const blocks: Thing[][] = []
  for (const [i, thing] of things.entries())
    if (isOneTable(things[i - 1], thing)) blocks[0]?.push(thing)
    else blocks.unshift([thing])
  return blocks.flat()
}

/** The rows of a table touch, so that each entry is one box. */
const joined = (placed: Slot['things']): Slot['things'] =>
  placed.map((each, i) =>
    isOneTable(placed[i - 1]?.thing, each.thing)
      ? { ...each, box: { ...each.box, y: each.box.y - 2 * CELL_INSET } }
      : each,
  )

function outsideOf(things: readonly Thing[], body: Box, side: Side): Slot['things'] {
  const [x, y] = centreOf(body)
  const height = heightOf(things)
  if (side === 'above')
    return stack(upwards(things), [x, body.y - height - PADDING], body.width, false)
  if (side === 'below') return stack(things, [x, body.y + body.height + PADDING], body.width, false)
  const width = Math.max(...things.map((thing) => thing.width ?? body.width))
  const offset = (body.width + width) / 2 + 2 * PADDING
  return stack(
    things,
    [x + (side === 'left' ? -offset : offset), y - height / 2],
    body.width,
    false,
  )
}

/** On a phone, a crowd makes up in height for the width that it loses. */
function narrowed([width = 0, height = 0]: readonly number[]): Point {
  const share = Math.min(1, NARROW_CROWD / width)
  return [width * share, height / share]
}

export function slotAt(plan: StagePlan, actor: Actor, centre: Point, usualSide: Side): Slot {
  const { set, nodes, peers } = actor
  const { shape = 'node', outside = [] } = set
  const facesCable = actor.inRow && (set.side === 'above' || set.side === 'below')
  const side = facesCable ? usualSide : (set.side ?? usualSide)
  const crowd = set.crowd && plan.upright ? narrowed(set.crowd) : set.crowd
  const timer = ringTimerOf(set)
  const inside = (set.inside ?? []).filter((thing) => thing !== timer)
  const { top, bottom } = BODIES[shape]
  const contents = NAME_LINE + heightOf(inside)
  const width =
    crowd?.[0] ??
    set.width ??
    Math.max(USUAL_WIDTH, textWidth(nodes[0]?.name ?? '', LARGE_TYPE) + 16)
  const height = crowd?.[1] ?? Math.max(top + contents + bottom, shape === 'node' ? width : 0)
  const body = growBox(boxAround(centre, width, height), timer ? TIMER_RING + 3 : 0)
  const y = centre[1] + (top - bottom - contents) / 2
  const things = [
    ...(crowd ? [] : stack(inside, [centre[0], y + NAME_LINE], width - 2 * PADDING, true)),
    ...joined(outsideOf(outside, body, side)),
  ]
  const box = union([body, ...things.map((each) => each.box)])
  const lines = Number(set.label !== undefined) + Number(plan.groups !== undefined)
  // Below the machines, a set's heading and a group's name share a line.
  const headings = side === 'below' ? Math.min(1, lines) : lines
  const heading = boxAround(
    centreOf(box),
    textWidth(set.label ?? '', TYPE) /
      (crowd || plan.upright === 'turned' ? 1 : (actor.inRow ?? peers)),
    0,
  )
  const outlined = set.sets ? withHeading(growBox(box, SET_PADDING), side, SETS_MAX * HEADING) : box
  const extent = withHeading(
    union([outlined, heading]),
    actor.inRow && actor.tier ? 'below' : side,
    headings * HEADING,
  )
  return { ...actor, side, body, box, extent, things, name: [centre[0], y + NAME_LINE / 2] }
}

/** The box of each machine of a slot. A crowd takes the number of columns that makes its members largest. */
export function bodiesOf({ set, nodes, body }: Slot): Box[] {
  if (!set.crowd) return [body]
  const pitchOf = (columns: number): number =>
    Math.min(CROWD_PITCH, body.width / columns, body.height / Math.ceil(nodes.length / columns))
  const columns = nodes.reduce((best, _, i) => (pitchOf(i + 1) >= pitchOf(best) ? i + 1 : best), 1)
  const pitch = pitchOf(columns)
  const grid = boxAround(centreOf(body), pitch * columns, pitch * Math.ceil(nodes.length / columns))
  return nodes.map((_, i) =>
    boxAround(
      [grid.x + ((i % columns) + 0.5) * pitch, grid.y + (Math.floor(i / columns) + 0.5) * pitch],
      pitch * 0.8,
      pitch * 0.8,
    ),
  )
}
