/** The whole mesh of gateways: their next hops, and the copies of a broadcast. */
import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { Edge, Now, Place } from '../../../analysis/lesson/figure.ts'
import { pushTo } from '../../../analysis/lesson/sorted.ts'
import { hostName } from '../../../analysis/names.ts'
import { networksOf } from '../../../trace/networks.ts'
import type { EntityId } from '../../../trace/record.ts'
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
    .flatMap(({ entity, from, arrivals }) =>
      arrivals
        .filter(({ lost }) => !lost)
        .map(({ to, at }) => ({
          index: rejected.get(entity)?.index ?? at,
          from: hostName(trace, from),
          to: hostName(trace, to),
          isDiscarded: rejected.has(entity),
        })),
    )
    .sort((a, b) => a.index - b.index)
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
      if (now.past(cuts).findLast((each) => each.entity === entity)?.type === 'cableCut')
        return [{ from, to, undirected: true, tone: 'pending', label: 'cut' }]
      const isUsed = arrows.some(
        (each) => [from, to].includes(each.from) && [from, to].includes(each.to),
      )
      return isUsed ? [] : [{ from, to, undirected: true, tone: 'muted' }]
    }),
    ...arrows,
  ]
  const nodeOf = (id: string) => ({
    id,
    at: places.get(id) ?? ([0, 0] as const),
    ...(id === source ? { tone: 'strong' as const } : {}),
  })
  lesson.figure('tree', (now) => {
    const arrows = gateways.flatMap((from): Edge[] => {
      const to = routeOf(from, now)?.next ?? ''
      return gateways.includes(to) ? [{ from, to, tone: 'request' }] : []
    })
    const title = `Each arrow is a next hop to the source ${source}`
    return { type: 'graph', title, nodes: gateways.map(nodeOf), edges: withLines(arrows, now) }
  })
  const copies = copiesOf(lesson, rejected)
  const deliveries = lesson.records('pupDelivered')
  lesson.figure('mesh', (now) => {
    const arrived = now.past(copies)
    const byLine = new Map<string, typeof copies>()
    for (const copy of arrived) pushTo(byLine, `${copy.from} ${copy.to}`, copy)
    const arrows = [...byLine.values()].flatMap((same): Edge[] =>
      same.slice(-1).map(({ from, to, isDiscarded }) => ({
        from,
        to,
        tone: isDiscarded ? 'loss' : 'reply',
        ...(isDiscarded && !byLine.has(`${to} ${from}`) ? { bend: -0.3 } : {}),
        ...(isDiscarded || same.length > 1 ? { label: isDiscarded ? 'ø' : `${same.length}` } : {}),
      })),
    )
    const reached = new Set(now.past(deliveries).map(({ recipient }) => hostName(trace, recipient)))
    const discarded = arrived.filter(({ isDiscarded }) => isDiscarded).length
    return {
      type: 'graph',
      title: `Copies: ${arrived.length - discarded} accepted, ${discarded} discarded (ø)`,
      nodes: gateways.map((id) => ({ tone: reached.has(id) ? 'reply' : 'plain', ...nodeOf(id) })),
      edges: withLines(arrows, now),
    }
  })
}
