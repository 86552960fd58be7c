/** Fits a topology into the picture, with as much detail on the cards as there is room for. */

import type { LessonModel } from '../../../../analysis/lesson/model.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import type { NetworkSetup } from '../../../../simulation/trace/networks.ts'
import { type Box, boxAround, centreOf, type Point } from '../sketch.ts'
import type { Card } from './card.ts'
import { type Form, fullHeight, LOWEST_CARD, leastWidth, TILE } from './card-size.ts'
import { FOOTER, needsFooter } from './footer.ts'
import { type Room, statefulOf } from './placement.ts'
import { type Connection, topologyGraphOf, type Vertex } from './topology-graph.ts'

export interface PlacedNetwork {
  readonly network: NetworkSetup | undefined
  /** A bus, a ring, or the middle of a line. */
  readonly box: Box
  /** Each host's wire, from its card to the network. */
  readonly drops: readonly {
    readonly host: number | undefined
    readonly port: Point
    readonly tap: Point
  }[]
}
export interface Topology {
  readonly cards: readonly Card[]
  readonly networks: readonly PlacedNetwork[]
  readonly height: number
  readonly isWhole: boolean
}

/** Richest first, each with the least gap between columns and the least height of a row. */
const FORMS = [
  { form: 'card', gap: 36, row: TILE },
  { form: 'tile', gap: 18, row: TILE },
  { form: 'name', gap: 6, row: 24 },
  { form: 'dot', gap: 6, row: 10 },
] as const
const GROWTH = 100
const MARGIN = 12
/** Room above and below the cards for labels. */
const BORDER = 26
const BUS_WIDTH = 8
const RING_WIDTH = 130

type Space = Omit<Room, 'network'>

function placeLine(
  { network, members }: Connection,
  boxOf: (vertex: Vertex) => Box,
): PlacedNetwork {
  const [a, b] = members as [Vertex, Vertex]
  // A line within a column goes around any card between its ends.
  const isBent = a.column === b.column && Math.abs(a.row - b.row) > 1.9
  const port = (own: Vertex, other: Vertex): Point => {
    const box = boxOf(own)
    const [x, y] = centreOf(box)
    if (own.column === other.column && !isBent)
      return [x, own.row < other.row ? box.y + box.height : box.y]
    return [own.column <= other.column ? box.x + box.width : box.x, y]
  }
  const [p, q] = [port(a, b), port(b, a)]
  const tap: Point = [(p[0] + q[0]) / 2 + (isBent ? 20 : 0), (p[1] + q[1]) / 2]
  const drops = [
    { host: a.node?.host, port: p, tap },
    { host: b.node?.host, port: q, tap },
  ]
  return { network, box: boxAround(tap, 20, 20), drops }
}

function placeShared(
  { network, members }: Connection,
  hub: Box,
  boxOf: (vertex: Vertex) => Box,
  lowered: number,
): PlacedNetwork {
  const drops = members.map((member) => {
    const box = boxOf(member)
    const [x, middle] = centreOf(box)
    const y = middle + lowered
    const port: Point = [x < hub.x ? box.x + box.width : box.x, y]
    const tap: Point = [x < hub.x ? hub.x : hub.x + hub.width, y]
    return { host: member.node?.host, port, tap }
  })
  const ys = drops.map(({ tap }) => tap[1])
  const y = Math.min(...ys) - 24
  return { network, drops, box: { ...hub, y, height: Math.max(...ys) + 24 - y } }
}

/** The columns depend only on the machines and the room, not on what the cards hold. */
function columnsOf(model: LessonModel, { width, height }: Space, rows: number) {
  const { vertices, connections } = topologyGraphOf(model)
  const stateful = statefulOf(model)
  const isRing = (vertex: Vertex): boolean =>
    connections.some(({ network, hub }) => hub === vertex && network?.kind === 'ring')
  const measure = ({ form, gap, row }: (typeof FORMS)[number]) => {
    const formOf = ({ node }: Vertex): Form =>
      form === 'card' && node && !stateful.has(node) ? 'tile' : form
    const widthOf = (vertex: Vertex): number =>
      vertex.node
        ? leastWidth(vertex.node, formOf(vertex))
        : isRing(vertex)
          ? Math.min(RING_WIDTH, width / 6)
          : BUS_WIDTH
    const widths: number[] = []
    for (const vertex of vertices)
      widths[vertex.column] = Math.max(widths[vertex.column] ?? 0, widthOf(vertex))
    const spare =
      widths.reduce((rest, each) => rest - each, width - 2 * MARGIN) - (widths.length - 1) * gap
    return {
      formOf,
      widthOf,
      widths,
      spare,
      fits: spare >= 0 && rows * (row + 6) + 2 * BORDER <= height,
    }
  }
  const { formOf, widthOf, widths, spare } =
    FORMS.map(measure).find(({ fits }) => fits) ?? measure(FORMS[3])
  const growth = clamp((0.75 * spare) / widths.filter((each) => each > BUS_WIDTH).length, 0, GROWTH)
  const grown = widths.map((each) => (each > BUS_WIDTH ? each + growth : each))
  const free = grown.reduce((rest, each) => rest - each, width - 2 * MARGIN)
  const gap = Math.min(260, free / Math.max(1, grown.length - 1))
  const left = MARGIN + (free - gap * (grown.length - 1)) / 2
  return {
    formOf,
    gap,
    widthOf: (vertex: Vertex): number =>
      widthOf(vertex) > BUS_WIDTH ? (grown[vertex.column] ?? 0) : widthOf(vertex),
    middleOf: ({ column }: Vertex): number =>
      grown.slice(0, column).reduce((sum, each) => sum + each + gap, left) +
      (grown[column] ?? 0) / 2,
  }
}

export function placeTopology(model: LessonModel, space: Space): Topology {
  const { vertices, connections } = topologyGraphOf(model)
  const rows = 1 + Math.max(0, ...vertices.map(({ row }) => row))
  const columns = columnsOf(model, space, rows)
  const { gap, widthOf, middleOf } = columns
  const limitWithin = (height: number): number =>
    Math.max(TILE, (height - 2 * BORDER + 6) / rows - 6)
  const formsWithin =
    (limit: number) =>
    (vertex: Vertex): Form =>
      columns.formOf(vertex) === 'card' && limit < LOWEST_CARD ? 'tile' : columns.formOf(vertex)
  const least = formsWithin(limitWithin(space.height - FOOTER))
  const footer = needsFooter(
    model,
    vertices.flatMap((vertex) => (vertex.node ? [{ node: vertex.node, form: least(vertex) }] : [])),
  )
    ? FOOTER
    : 0
  const limit = limitWithin(space.height - footer)
  const formOf = formsWithin(limit)
  const wanted = (vertex: Vertex, form = formOf(vertex)): number =>
    vertex.node ? fullHeight(vertex.node, form, widthOf(vertex)) : 0
  const tallest = Math.min(limit, Math.max(0, ...vertices.map((vertex) => wanted(vertex))))
  const pitch = Math.min(
    tallest + (space.fills ? 110 : 30),
    Math.max(0, space.height - footer - 2 * BORDER - tallest) / Math.max(1, rows - 1),
  )
  const boxOf = (vertex: Vertex): Box =>
    boxAround(
      [middleOf(vertex), BORDER + tallest / 2 + vertex.row * pitch],
      widthOf(vertex),
      Math.min(limit, wanted(vertex)),
    )
  const place = (connection: Connection): PlacedNetwork => {
    const { hub, members } = connection
    if (!hub) return placeLine(connection, boxOf)
    // Networks that serve the same machine from one column stand side by side.
    const twins = connections.filter(
      (other) =>
        other.hub?.column === hub.column && other.members.some((each) => members.includes(each)),
    )
    const offset = twins.indexOf(connection) - (twins.length - 1) / 2
    const box = boxOf(hub)
    return placeShared(
      connection,
      { ...box, x: box.x + (offset * gap) / twins.length },
      boxOf,
      14 * offset,
    )
  }
  return {
    cards: vertices.flatMap((vertex) =>
      vertex.node ? [{ node: vertex.node, box: boxOf(vertex), form: formOf(vertex) }] : [],
    ),
    networks: connections.map(place),
    height: 2 * BORDER + tallest + (rows - 1) * pitch + footer,
    isWhole: vertices.every((vertex) => wanted(vertex, columns.formOf(vertex)) <= limit),
  }
}
