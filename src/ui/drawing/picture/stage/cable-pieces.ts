/**
 * Machines stand on both sides of the cable, so a machine may stand beyond the break that ends its piece. The cable and
 * the machines then stay in place, and that machine's drop bends to reach its piece.
 */

import { isCutOff, partitionsAt, sideOf } from '../../../../analysis/lesson/cable.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { networksOf } from '../../../../simulation/trace/networks.ts'
import { gapOf } from '../machines/network.ts'
import type { Moment } from '../moment.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  type Point,
  pathThrough,
  type Sketch,
} from '../sketch.ts'
import { cablesOf, dropOf, gatewayOf, hasCableMenu } from './cables.ts'
import type { CablePiece, PlacedMachine, StageLayout } from './layout.ts'

/** In a narrower gap, a break would cover the drops beside it. */
const LEAST_GAP = 72
const BREAK_WIDTH = 24
/** The distance of a bent drop from the middle of the cable, and from the bent drop of another piece. */
const BEND = { away: 17, apart: 5 }
const DOT = 9

type Side = readonly PlacedMachine[]

/** The machines between the cuts of a site's cable, in the cable's order. A divided crowd has a drop for each side. */
function sidesOf({ model, prefix }: Moment, layout: StageLayout, site: number): Side[] {
  const cuts = partitionsAt(model, prefix).filter(({ isolated }) => !isolated)
  const all = [...layout.machines.values()]
  const attached = (networksOf(model.setup)[site]?.attachments ?? [])
    .toSorted((a, b) => a.metre - b.metre)
    .flatMap(({ host }) => all.filter(({ node }) => node.host === host))
  const sides = [...groupBy(attached, ({ node }) => sideOf(cuts, node)).values()]
  return sides.map((side) =>
    side.map((each): PlacedMachine => {
      const sharing = sides.filter((other) => other.some(({ slot }) => slot === each.slot))
      if (sharing.length === 1) return each
      const { body } = each.slot
      const x = body.x + (body.width * (sharing.indexOf(side) + 0.5)) / sharing.length
      return { ...each, port: [x, each.port[1]], tap: [x, each.tap[1]] }
    }),
  )
}

/** The x of each break. It lies beside the smaller side, whose drops therefore stay straight. */
function breaksOf(sides: readonly Side[], cable: Box, room: number): number[] {
  const tapsOf = (some: readonly Side[]): number[] => some.flat().map(({ tap }) => tap[0])
  let x = cable.x
  return sides.slice(1).map((_, i) => {
    const [left, right] = [tapsOf(sides.slice(0, i + 1)), tapsOf(sides.slice(i + 1))]
    const wanted =
      left.length < right.length ? Math.max(...left) + room / 2 : Math.min(...right) - room / 2
    x = clamp(wanted, x + room, cable.x + cable.width - room * (sides.length - 1 - i))
    return x
  })
}

function piecesOf(moment: Moment, layout: StageLayout, cable: Box, site: number): CablePiece[] {
  const { model, prefix } = moment
  const sides = sidesOf(moment, layout, site)
  const room = Math.min(LEAST_GAP, cable.width / sides.length)
  const half = Math.min(BREAK_WIDTH, room / 2) / 2
  const breaks = breaksOf(sides, cable, room)
  const isolations = partitionsAt(model, prefix).filter(({ isolated }) => isolated)
  const gateway = gatewayOf(layout)
  return sides.map((side, i) => {
    const [before, after] = [breaks[i - 1] ?? -Infinity, breaks[i] ?? Infinity]
    const away = BEND.away - (sides.length > 2 ? BEND.apart * (i % 2) : 0)
    const machines = side.map((each): PlacedMachine => {
      const [x, y] = each.tap
      if (each === gateway || (before + half + DOT < x && x < after - half - DOT)) return each
      const joint = clamp(x, before + room / 2, after - room / 2)
      const level = y + Math.sign(each.port[1] - y) * away
      return {
        ...each,
        bends: [
          [x, level],
          [joint, level],
        ],
        tap: [joint, y],
      }
    })
    const x = Math.max(cable.x, before + half)
    return {
      site,
      machines,
      box: { ...cable, x, width: Math.min(cable.x + cable.width, after - half) - x },
      ends: [before + half, after - half].filter(Number.isFinite),
      isCutOff: side.every(({ node }) => isCutOff(model, node.host, prefix)),
      isolated: machines.filter(({ node }) => sideOf(isolations, node).includes('1')),
    }
  })
}

/** The layout with its cable in pieces, unless a plain break shows each partition. No machine moves. */
export function withPieces(moment: Moment, layout: StageLayout): StageLayout {
  const { bus } = layout
  if (!bus) return layout
  const breaksSuffice = partitionsAt(moment.model, moment.prefix).every((cut) => {
    const gap = gapOf({ cards: [...layout.machines.values()], bus }, cut)
    return gap && gap[1] - gap[0] >= LEAST_GAP
  })
  if (breaksSuffice || !hasCableMenu(moment.model)) return layout
  const pieces = cablesOf(layout, bus).flatMap((cable, i) => piecesOf(moment, layout, cable, i))
  const machines = new Map(layout.machines)
  for (const each of pieces.flatMap((piece) => piece.machines)) machines.set(each.node, each)
  return { ...layout, machines, pieces }
}

/** As in a circuit diagram, a dot joins a drop to its piece. An isolation leaves the cable whole, and dashes the drop. */
export function drawPieces(sketch: Sketch, pieces: readonly CablePiece[]): void {
  for (const { machines, isolated, isCutOff, box, ends } of pieces) {
    const stroke = isCutOff ? 'loss' : 'wire'
    const joined = machines
      .filter((each) => !isolated.includes(each))
      .filter(({ slot }, i, all) => slot !== all[i - 1]?.slot)
    for (const each of isolated)
      if (!joined.some(({ slot }) => slot === each.slot))
        sketch.path(pathThrough(...dropOf(each)), { stroke: 'loss', weight: 2, dashed: true })
    for (const each of joined) sketch.path(pathThrough(...dropOf(each)), { stroke, weight: 2 })
    sketch.rect(box, { fill: isCutOff ? 'loss-tint' : 'coax', stroke }, box.height / 2)
    for (const { tap } of joined) sketch.rect(boxAround(tap, DOT, DOT), { fill: stroke }, DOT / 2)
    for (const x of ends)
      sketch.path(`M${x} ${centreOf(box)[1] - 9}l3 6l-6 6l3 6`, { stroke: 'loss', weight: 3 })
  }
}

/** The route of a frame that cannot reach its receiver. It stops at the first break, or on an isolated machine's drop. */
export function routeToEnd(
  layout: StageLayout,
  from: PlacedMachine,
  to: PlacedMachine,
): Point[] | undefined {
  const { pieces } = layout
  if (!pieces) return undefined
  const [x, y] = from.tap
  const [end] = pieces
    .flatMap(({ ends }) => ends)
    .filter((each) => (each - x) * (each - to.tap[0]) < 0)
    .sort((a, b) => Math.abs(a - x) - Math.abs(b - x))
  const isolated = pieces.flatMap((piece) => piece.isolated)
  const onDrop = ({ port, bends, tap }: PlacedMachine): Point => along(port, bends?.[0] ?? tap, 0.5)
  if (isolated.includes(from)) return [from.port, onDrop(from)]
  if (end !== undefined) return [...dropOf(from), [end, y]]
  const obstacle = isolated.includes(to)
    ? to
    : (isolated.find((each) => each === gatewayOf(layout)) ?? to)
  return [...dropOf(from), ...dropOf(obstacle).slice(1).reverse(), onDrop(obstacle)]
}
