/** The whole mesh of gateways: their next hops, and the copies of a broadcast. */
import type { Edge, EntityId, Graph, Lesson, Now, Place } from '../../../analysis/api.ts'
import { argumentsOf, hostName, pushTo } from '../../../analysis/api.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import type { RouteOf } from './routes.ts'

interface Line {
  readonly entity: EntityId
  readonly ends: readonly string[]
}

/** Columns by distance from the source. */
export function placesOf(
  gateways: readonly string[],
  source: string,
  lines: readonly Line[],
): Map<string, Place> {
  const places = new Map<string, Place>()
  for (let column = [source], x = 0; column.length > 0; x++) {
    for (const [i, name] of column.entries())
      places.set(name, [x, column.length > 1 ? i / (column.length - 1) : 0.5])
    const rest = gateways.filter((name) => !places.has(name))
    const near = rest.filter((name) =>
      lines.some(({ ends }) => ends.includes(name) && ends.some((end) => places.has(end))),
    )
    column = near.length > 0 ? near : rest
  }
  return places
}

function copiesOf({ trace, packets }: Lesson, rejected: ReadonlyMap<EntityId, { index: number }>) {
  return packets
    .filter(({ type }) => type === 'BROADCAST')
    .flatMap(({ entity, sent, from, arrivals }) =>
      arrivals.map(({ to, at, lost }) => ({
        index: rejected.get(entity)?.index ?? at,
        sent,
        from: hostName(trace, from),
        to: hostName(trace, to),
        isLost: Boolean(lost),
        isDiscarded: rejected.has(entity),
      })),
    )
    .sort((a, b) => a.index - b.index)
}

/** One arrow for each direction of a line, with the fate of its latest copy. */
function arrowsOf(copies: Readonly<ReturnType<typeof copiesOf>>): Edge[] {
  const byLine = new Map<string, ReturnType<typeof copiesOf>>()
  for (const copy of copies) pushTo(byLine, `${copy.from} ${copy.to}`, copy)
  return [...byLine.values()].flatMap((same) =>
    same.slice(-1).map(({ from, to, sent, isLost, isDiscarded }): Edge => {
      if (isLost) return { from, to, tone: 'loss', label: 'lost', message: sent }
      if (!isDiscarded)
        return {
          from,
          to,
          tone: 'reply',
          lost: false,
          ...(same.length > 1 && { label: `${same.length}` }),
        }
      return {
        from,
        to,
        tone: 'loss',
        label: 'ø',
        ...(!byLine.has(`${to} ${from}`) && { bend: -0.3 }),
      }
    }),
  )
}

interface Broadcast {
  readonly source: string
  readonly places: ReadonlyMap<string, Place>
  readonly copies: Readonly<ReturnType<typeof copiesOf>>
  readonly routeOf: RouteOf
  tree(now: Now): Graph & { title: string }
  mesh(now: Now): Graph & { title: string }
}

/** The tree until the first copy leaves, then the mesh, with each gateway's next hop throughout. */
function addBroadcastFigure(
  lesson: Lesson,
  { source, places, copies, routeOf, tree, mesh }: Broadcast,
): void {
  const floods = lesson
    .processes('broadcast-gateway')
    .some((each) => argumentsOf(lesson, each).algorithm === 'flood')
  // The outer columns move inwards, which leaves the others room for their arrows.
  const last = Math.max(...[...places.values()].map(([x]) => x))
  const narrowed = ([x, y]: Place = [0, 0]): Place => [Math.min(Math.max(x, 0.35), last - 0.35), y]
  lesson.figure('broadcast', (now) => {
    const sent = copies.filter((each) => each.sent < now.prefix)
    const graph = floods || sent.length > 0 ? mesh(now) : tree(now)
    // The routes that decided the copies' fates stay beside them, even if they are repaired afterwards.
    const prefix = Math.min(now.prefix, (sent.at(-1)?.index ?? now.prefix) + 1)
    const then: Now = {
      ...now,
      prefix,
      past: (items, most) =>
        now.past(
          items.filter(({ index }) => index < prefix),
          most,
        ),
    }
    const noteOf = (id: string): string => {
      const [before, next] = [then, now].map((each) => routeOf(id, each)?.next ?? 'none')
      if (!floods) return id === source ? 'source' : `${before === next ? '' : 'was '}via ${before}`
      return `got ${now.past(copies).filter(({ to, isLost }) => to === id && !isLost).length}`
    }
    return {
      ...graph,
      leastWidth: 500,
      ...(floods && { title: `Copies sent: ${sent.length}` }),
      nodes: graph.nodes.map((node) => ({
        ...node,
        ...(node.note && { label: `${node.id} ${node.note}`, tone: 'loss' as const }),
        at: narrowed(node.at),
        note: noteOf(node.id),
      })),
      // A flood's copies are counted at the gateways, and not on the lines.
      edges: graph.edges.map((edge) =>
        floods && edge.tone === 'reply' ? { ...edge, label: '' } : edge,
      ),
    }
  })
}

export function addMeshFigures(
  lesson: Lesson,
  gateways: readonly string[],
  routeOf: RouteOf,
  rejected: ReadonlyMap<EntityId, { index: number }>,
): void {
  const { trace, setup } = lesson
  const source = lesson.records('pupSent')[0]?.host ?? gateways[0] ?? ''
  const lines = networksOf(setup).map(({ entity, attachments }) => ({
    entity,
    ends: attachments.map(({ host }) => trace.nameOf(host)),
  }))
  const places = placesOf(gateways, source, lines)
  const cuts = lesson.records('cableCut', 'cableHealed')
  const withLines = (arrows: readonly Edge[], now: Now): Edge[] => [
    ...lines.flatMap(({ entity, ends: [from = '', to = ''] }): Edge[] => {
      const own = arrows.filter(
        (each) => [from, to].includes(each.from) && [from, to].includes(each.to),
      )
      const isCut = now.past(cuts).findLast((each) => each.entity === entity)?.type === 'cableCut'
      if (isCut && !own.some(({ label }) => label === 'lost'))
        return [{ from, to, undirected: true, tone: 'pending', label: 'cut' }]
      return own.length > 0 ? [] : [{ from, to, undirected: true, tone: 'muted' }]
    }),
    ...arrows,
  ]
  const nodeOf = (id: string) => ({
    id,
    at: places.get(id) ?? ([0, 0] as const),
    ...(id === source ? { tone: 'strong' as const } : {}),
  })
  const tree = (now: Now): Graph & { title: string } => {
    const arrows = gateways.flatMap((from): Edge[] => {
      const to = routeOf(from, now)?.next ?? ''
      return gateways.includes(to) ? [{ from, to, tone: 'request' }] : []
    })
    const title = `Each arrow is a next hop to the source ${source}`
    return { type: 'graph', title, nodes: gateways.map(nodeOf), edges: withLines(arrows, now) }
  }
  const copies = copiesOf(lesson, rejected)
  const deliveries = lesson.records('pupDelivered')
  const end = Math.max(copies.at(-1)?.index ?? trace.length, deliveries.at(-1)?.index ?? 0)
  const mesh = (now: Now): Graph & { title: string } => {
    const arrows = arrowsOf(now.past(copies))
    const arrived = now.past(copies).filter(({ isLost }) => !isLost)
    const reached = new Set(now.past(deliveries).map(({ recipient }) => hostName(trace, recipient)))
    const discarded = arrived.filter(({ isDiscarded }) => isDiscarded).length
    const isMissed = (id: string): boolean => now.prefix > end && id !== source && !reached.has(id)
    return {
      type: 'graph',
      title: `Copies: ${arrived.length - discarded} accepted, ${discarded} discarded${discarded > 0 ? ' (ø)' : ''}`,
      nodes: gateways.map((id) => ({
        tone: reached.has(id) ? 'reply' : 'plain',
        ...nodeOf(id),
        ...(isMissed(id) && { note: 'missed' }),
      })),
      edges: withLines(arrows, now),
    }
  }
  lesson.figure('tree', tree)
  lesson.figure('mesh', mesh)
  addBroadcastFigure(lesson, { source, places, copies, routeOf, tree, mesh })
}
