/** Arranges machines and shared networks in columns, by their distance from the first machine. */
import type { LessonModel, LessonNode } from '../../../../analysis/lesson/model.ts'
import { cached } from '../../../../base/cached.ts'
import { type NetworkSetup, networksOf } from '../../../../simulation/trace/networks.ts'
import { graphLayout } from './graph-layout.ts'

/** A card, or the hub that stands for a bus or a ring. */
export interface Vertex {
  readonly node?: LessonNode
  readonly neighbours: Vertex[]
  column: number
  row: number
}
export interface Connection {
  /** Absent between two cards of one host. */
  readonly network?: NetworkSetup
  readonly hub?: Vertex
  readonly members: readonly Vertex[]
}
export interface TopologyGraph {
  readonly vertices: readonly Vertex[]
  readonly connections: readonly Connection[]
}

const unplaced = (): Vertex => ({ neighbours: [], column: -1, row: 0 })
const isLeaf = ({ neighbours }: Vertex): boolean => neighbours.length === 1

function connect({ cards, setup }: LessonModel): TopologyGraph {
  const vertices: Vertex[] = cards.map((node) => ({ ...unplaced(), node }))
  const byHost = new Map(vertices.toReversed().map((vertex) => [vertex.node?.host, vertex]))
  const connections = networksOf(setup).flatMap((network): Connection[] => {
    const members = network.attachments
      .toSorted((a, b) => a.metre - b.metre)
      .flatMap(({ host }) => byHost.get(host) ?? [])
    if (network.kind === 'line') return members.length === 2 ? [{ network, members }] : []
    // A bus with one station joins nothing.
    return members.length > 0 && network.attachments.length > 1
      ? [{ network, members, hub: unplaced() }]
      : []
  })
  for (const vertex of vertices) {
    const first = byHost.get(vertex.node?.host)
    if (first && first !== vertex) connections.push({ members: [first, vertex] })
  }
  for (const { hub, members } of connections) {
    if (hub) vertices.push(hub)
    const centre = hub ?? (members[0] as Vertex)
    for (const member of members.filter((each) => each !== centre)) {
      centre.neighbours.push(member)
      member.neighbours.push(centre)
    }
  }
  return { vertices, connections }
}

/** The first shared network has machines on both sides: its gateways, or half of them, on the right. */
function firstColumn(start: Vertex): Vertex[] {
  // A network whose other stations are hidden goes at the edge, where no line crosses it.
  const unused = start.neighbours.find((each) => !each.node && isLeaf(each))
  if (unused && !isLeaf(start)) return [unused]
  const [hub] = start.neighbours
  if (!hub || hub.node || !isLeaf(start)) return [start]
  const leaves = hub.neighbours.filter(isLeaf)
  return leaves.length < hub.neighbours.length
    ? leaves
    : leaves.slice(0, Math.ceil(leaves.length / 2))
}

function assignColumns(vertices: readonly Vertex[]): void {
  for (const start of vertices) {
    if (start.column >= 0) continue
    const queue = firstColumn(start)
    for (const vertex of queue) vertex.column = 0
    for (const vertex of queue)
      for (const next of vertex.neighbours) {
        if (next.column >= 0) continue
        next.column = vertex.column + 1
        queue.push(next)
      }
  }
}

/** Dagre minimises crossings, and uses no random numbers. */
function assignRows({ vertices, connections }: TopologyGraph): void {
  const { Graph, layout } = graphLayout()
  const graph = new Graph()
  graph.setGraph({ rankdir: 'LR', nodesep: 50, edgesep: 1 })
  const id = (vertex: Vertex): string => `v${vertices.indexOf(vertex)}`
  for (const vertex of vertices) graph.setNode(id(vertex), { width: 50, height: 50 })
  for (const vertex of vertices)
    for (const next of vertex.neighbours)
      if (next.column > vertex.column) graph.setEdge(id(vertex), id(next), {})
  layout(graph)
  for (const vertex of vertices) vertex.row = (graph.node(id(vertex)).y - 25) / 100
  // Where the graph first branches, the earlier machine goes on top.
  const cards = vertices.filter(({ node }) => node).sort((a, b) => a.column - b.column)
  const fork = cards.findIndex(({ column }, i) => cards[i + 1]?.column === column)
  if (fork >= 0 && (cards[fork]?.row ?? 0) > (cards[fork + 1]?.row ?? 0)) {
    const last = Math.max(...vertices.map(({ row }) => row))
    for (const vertex of vertices) vertex.row = last - vertex.row
  }
  // Stations keep their order along a bus, and clockwise around a ring.
  for (const { hub, members, network } of connections)
    for (const side of [-1, 1]) {
      const leaves = members.filter(
        (each) => hub && isLeaf(each) && each.column === hub.column + side,
      )
      const direction = network?.kind === 'ring' ? side : 1
      const rows = leaves.map(({ row }) => row).sort((a, b) => direction * (a - b))
      for (const [i, leaf] of leaves.entries()) leaf.row = rows[i] ?? 0
    }
}

export const topologyGraphOf = cached((model: LessonModel): TopologyGraph => {
  const graph = connect(model)
  assignColumns(graph.vertices)
  assignRows(graph)
  return graph
})
