/** Small graphs: in fixed places, in layers, on a ring or on a torus. */
import type { Graph } from '../../../../analysis/lesson/figure.ts'
import { type Box, boxAround, centreOf, growBox, overlap, type Point } from '../sketch.ts'
import {
  captionBox,
  captionWidth,
  drawBox,
  drawCaption,
  LINE,
  matchesFor,
  NOTE,
  widthOf,
} from './boxes.ts'
import { drawRoutes, LOOP, labelRoutes, routesOf } from './edges.ts'
import type { Canvas } from './parts.ts'

type Node = Graph['nodes'][number]

const OUTLINE = 8

/** Each node lies one layer beyond its deepest parent, near its parents. An edge that closes a cycle is ignored. */
function layersOf({ nodes, edges }: Graph): Node[][] {
  const parentsOf = (id: string): string[] =>
    edges.filter(({ to }) => to === id).map(({ from }) => from)
  const depths = new Map<string, number>()
  const depthOf = (id: string): number => {
    if (!depths.has(id)) {
      depths.set(id, -1)
      depths.set(id, Math.max(-1, ...parentsOf(id).map(depthOf)) + 1)
    }
    return depths.get(id) ?? 0
  }
  const layers: Node[][] = []
  for (const node of nodes) layers[depthOf(node.id)] = [...(layers[depthOf(node.id)] ?? []), node]
  const places = new Map<string, number>()
  return layers.filter(Boolean).map((layer) => {
    const pull = ({ id }: Node): number =>
      parentsOf(id).reduce((sum, parent, _, all) => sum + (places.get(parent) ?? 0) / all.length, 0)
    layer.sort((a, b) => pull(a) - pull(b))
    for (const [i, { id }] of layer.entries()) places.set(id, (i + 0.5) / layer.length)
    return layer
  })
}

export const hasFixedPlaces = ({ nodes, layout }: Graph): boolean =>
  layout === 'torus' || nodes.some(({ at }) => at)

/** Places in any units, and the share of the figure's width and height that one node may take. */
function arrange(graph: Graph): { places: Map<Node, Point>; share: Point } {
  const { nodes, layout, columns = Math.ceil(Math.sqrt(nodes.length)) } = graph
  const each = (at: (node: Node, i: number) => Point): Map<Node, Point> =>
    new Map(nodes.map((node, i) => [node, at(node, i)]))
  if (hasFixedPlaces(graph))
    return {
      places: each(({ at }, i) => at ?? [i % columns, Math.floor(i / columns)]),
      share: [1, 1],
    }
  if (layout === 'ring') {
    const turn = (2 * Math.PI) / nodes.length
    const share = Math.min(0.3, turn / 4.2)
    return {
      places: each((_, i) => [-Math.cos(i * turn), -Math.sin(i * turn)]),
      share: [share, share],
    }
  }
  const layers = layersOf(graph)
  const broadest = Math.max(...layers.map(({ length }) => length))
  const places = layers.flatMap((layer, depth) =>
    layer.map((node, i): [Node, Point] => {
      const across = (i + 0.5) / layer.length
      return [node, layout === 'right' ? [depth, across] : [across, depth]]
    }),
  )
  return {
    places: new Map(places),
    share:
      layout === 'right'
        ? [0.75 / layers.length, 0.9 / broadest]
        : [0.94 / broadest, 0.65 / layers.length],
  }
}

const contentOf = ({ id, label = id, note, tone }: Node) => ({ text: label, note, tone })

/** Short names get circles. */
function sizeOf(node: Node): Point {
  const width = widthOf(contentOf(node))
  return node.note ? [width + 6, 46] : width <= 44 ? [42, 42] : [width + 14, 36]
}

/** Spreads the places over the box, leaving room for what hangs on the outer nodes. */
function placeNodes({ box }: Canvas, graph: Graph) {
  const { places, share } = arrange(graph)
  const { edges, captions = [] } = graph
  const loops = edges.filter(({ from, to }) => from === to)
  const sizes = new Map(
    graph.nodes.map((node) => {
      const [width, height] = sizeOf(node)
      return [
        node,
        [Math.min(width, share[0] * box.width), Math.min(height, share[1] * box.height)] as Point,
      ]
    }),
  )
  const points = [...places.values(), ...captions.map(({ at }) => at)]
  const detour = graph.layout === 'torus' ? 22 : graph.outlines ? OUTLINE : 0
  const above = loops.some(({ bend = 1 }) => bend >= 0)
    ? LOOP + LINE
    : graph.outlines
      ? LINE + OUTLINE
      : 0
  const below = loops.some(({ bend = 1 }) => bend < 0)
    ? LOOP + LINE
    : graph.nodes.some(({ who }) => who !== undefined)
      ? LINE + 4
      : 0
  const axis = (i: 0 | 1, start: number, length: number, longest: number) => {
    const values = points.map((point) => point[i])
    const [low, high] = [Math.min(...values), Math.max(...values)]
    const margin = (end: number): number =>
      Math.max(
        10,
        ...[...places].map(([node, at]) =>
          Math.abs(at[i] - end) < 1e-9 ? (sizes.get(node)?.[i] ?? 0) / 2 : 0,
        ),
      ) +
      5 +
      detour
    const room = length - margin(low) - margin(high)
    const used = Math.min(room, longest * (new Set(values).size - 1))
    return (value: number): number =>
      start + margin(low) + (room - used) / 2 + (used * (value - low)) / (high - low || 1)
  }
  const width =
    graph.layout === 'ring' && share[0] < 0.3 ? Math.min(box.width, 1.7 * box.height) : box.width
  const x = axis(0, box.x + (box.width - width) / 2, width, 300)
  const y = axis(1, box.y + above, box.height - above - below, 170)
  const nodes = [...places].map(([node, at]) => {
    const [width, height] = sizes.get(node) as Point
    const isSqueezed = width < sizeOf(node)[0] || height < sizeOf(node)[1]
    const radius = Math.min(node.note ? 9 : 21, width / 2, height / 2)
    return {
      ...node,
      name: node.label ?? node.id,
      box: boxAround([x(at[0]), y(at[1])], width, height),
      radius,
      isSqueezed,
    }
  })
  return {
    nodes,
    captions: captions.map((each) => ({ ...each, at: [x(each.at[0]), y(each.at[1])] as Point })),
  }
}

function drawOutline({ sketch }: Canvas, label: string, boxes: readonly Box[]): Box[] {
  if (boxes.length === 0) return []
  const x = Math.min(...boxes.map((box) => box.x))
  const y = Math.min(...boxes.map((box) => box.y)) - LINE - OUTLINE
  const width = Math.max(...boxes.map((box) => box.x + box.width)) - x
  const height = Math.max(...boxes.map((box) => box.y + box.height)) - y
  const outline = growBox({ x, y, width, height }, OUTLINE)
  sketch.rect(outline, { stroke: 'edge', dashed: true }, 12)
  sketch.text([x + width / 2, y + OUTLINE], label, { size: 16, bold: true, anchor: 'middle' })
  return [outline]
}

export function drawGraph(canvas: Canvas, graph: Graph): void {
  const { sketch, box, highlights, live } = canvas
  const { nodes, captions } = placeNodes(canvas, graph)
  const notes = [
    ...nodes.flatMap(({ id, who, tone, box }) =>
      who?.length
        ? [
            {
              id: `who ${id}`,
              who,
              text: who.join(', '),
              tone,
              at: [centreOf(box)[0], box.y + box.height + 15] as Point,
            },
          ]
        : [],
    ),
    ...captions.map((each, i) => ({ ...each, id: `caption ${i}`, who: [] })),
  ].map((note) => ({ ...note, place: captionBox(canvas, note.at, note.text) }))
  const boxes = [...nodes.map((node) => node.box), ...notes.map(({ place }) => place)]
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const isCrowded =
    nodes.some(({ isSqueezed, box: own }) => isSqueezed || own.y < box.y || own.x < box.x) ||
    boxes.some((a, i) =>
      boxes.slice(0, i).some((b) => overlap(growBox(a, i < nodes.length ? 6 : 0), b)),
    ) ||
    graph.edges.some(
      ({ from, to }) => from !== to && isNear(byId.get(from)?.box, byId.get(to)?.box),
    )
  const wanted = canvas.scale > 1 ? (graph.leastWidth ?? 0) : 0
  const leastWidth = Math.max(wanted, ...notes.map(({ text }) => captionWidth(text)))
  if (canvas.lacks(isCrowded ? Number.POSITIVE_INFINITY : leastWidth, 0)) return
  const outlines = (graph.outlines ?? []).flatMap(({ label, members }) =>
    drawOutline(
      canvas,
      label,
      members.flatMap((id) => byId.get(id)?.box ?? []),
    ),
  )
  const routes = routesOf(canvas, byId, graph.edges, outlines)
  drawRoutes(canvas, routes)
  for (const node of nodes.filter(({ hidden }) => !hidden)) {
    const content = contentOf(node)
    const matches = [
      ...matchesFor(canvas, content),
      ...highlights.of(node.alias ?? ''),
      ...(node.who ?? []).flatMap((name) => [
        ...highlights.ofName(name),
        ...highlights.of(node.name, name),
      ]),
    ]
    drawBox(canvas, `node ${node.id}`, node.box, content, [...new Set(matches)], node.radius)
    const around = graph.outlines?.find(({ members }) => members.includes(node.id))?.label
    live.place(node.id, node.box, [node.name, node.note, around].join(' '))
    live.placeRecord(node.record, node.box, `${node.name}: ${node.note}`)
    const [x, y] = centreOf(node.box)
    if (node.note && !live.machineOf(node.id))
      live.placeList(node.note, [x, y + 10], NOTE, node.name)
  }
  for (const note of notes) {
    drawCaption(canvas, note.id, note.place, note)
    live.placeList(note.who.join(', '), centreOf(note.place), NOTE + 1)
  }
  if (!labelRoutes(canvas, routes, boxes)) canvas.lacks(Number.POSITIVE_INFINITY, 0)
  sketch.drawn.push(graph)
}

/** Whether there is too little room for an arrow between two boxes. */
const isNear = (a?: Box, b?: Box): boolean => Boolean(a && b && overlap(growBox(a, 28), b))
