/** The internetwork as a map: each gateway's route to the receiver, and the hops that packets took. */
import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { Edge, Graph, Now } from '../../../analysis/lesson/figure.ts'
import { pushTo } from '../../../analysis/lesson/sorted.ts'
import { hostName } from '../../../analysis/names.ts'
import { networksOf } from '../../../trace/networks.ts'
import type { EntityId } from '../../../trace/record.ts'
import { placesOf } from './mesh-figures.ts'
import type { RouteOf } from './routes.ts'

const HOPS_IN_VIEW = 24

const joins = ({ from, to }: Edge, ends: readonly string[]): boolean =>
  ends.includes(from) && ends.includes(to)

/** Gateways stand in columns by distance from the sender; each host stands above its gateway. */
function layoutOf({ trace, setup }: Lesson, gateways: readonly string[]) {
  const lines = networksOf(setup).map(({ entity, attachments }) => ({
    entity,
    ends: attachments.map(({ host }) => trace.nameOf(host)),
  }))
  const places = [...placesOf(gateways, gateways[0] ?? '', lines)]
  const nodes = setup.hosts.map(({ name: id }) => {
    const isGateway = gateways.includes(id)
    const peers = isGateway ? [id] : (lines.find(({ ends }) => ends.includes(id))?.ends ?? [])
    const [x = 0] = places.find(([name]) => peers.includes(name))?.[1] ?? []
    const column = places.filter(([, at]) => at[0] === x)
    return { id, at: [x, 1 + column.findIndex(([name]) => name === id)] as const }
  })
  return { lines, nodes }
}

function hopsOf({ trace, packets }: Lesson) {
  return packets
    .filter(({ type }) => type === 'DATA')
    .flatMap(({ exchange, from, arrivals }) =>
      arrivals.map(({ to, at, lost }) => ({
        index: at,
        from: hostName(trace, from),
        to: hostName(trace, to),
        lost: Boolean(lost),
        number: trace.localName(exchange).replace('data', ''),
      })),
    )
    .sort((a, b) => a.index - b.index)
}

export function addMaps(lesson: Lesson, network: number, routeOf: RouteOf): void {
  const routers = new Set(lesson.records('routeChanged').map(({ host }) => host))
  const gateways = lesson.setup.hosts.map(({ name }) => name).filter((name) => routers.has(name))
  const { lines, nodes } = layoutOf(lesson, gateways)
  const networkOf = new Map<string, unknown>()
  for (const [identity, { program, args }] of Object.entries(lesson.setup.programs ?? {}))
    if (program === 'pup-sender')
      networkOf
        .set(identity.split('.')[0] ?? '', args.network)
        .set(String(args.receiver).split('.')[0] ?? '', args.toNetwork)
  const cuts = lesson.records('cableCut', 'cableHealed')
  const isCut = (line: EntityId, now: Now): boolean =>
    now.past(cuts).findLast(({ entity }) => entity === line)?.type === 'cableCut'
  const map = (now: Now, arrows: readonly Edge[], noteOf?: (id: string) => string): Graph => ({
    type: 'graph',
    nodes: nodes.map((node) =>
      routers.has(node.id)
        ? { ...node, ...(noteOf ? { note: noteOf(node.id) } : {}) }
        : { ...node, note: `network ${networkOf.get(node.id) ?? ''}`, tone: 'strong' },
    ),
    edges: [
      ...lines.flatMap(({ entity, ends }): Edge[] => {
        const [from = '', to = ''] = ends
        if (arrows.some((arrow) => joins(arrow, ends))) return []
        return [
          {
            from,
            to,
            undirected: true,
            ...(isCut(entity, now) ? { label: 'cut', tone: 'pending' } : { tone: 'muted' }),
          },
        ]
      }),
      ...arrows,
    ],
  })
  lesson.figure('next-hops', (now) => {
    const arrows = gateways.flatMap((from): Edge[] => {
      const to = routeOf(from, now)?.next ?? ''
      return routers.has(to) ? [{ from, to, tone: 'group' }] : []
    })
    return {
      title: `Each gateway’s next hop (arrow) and distance to network ${network}`,
      ...map(now, arrows, (id) => `distance ${routeOf(id, now)?.distance ?? '∞'}`),
    }
  })
  const hops = hopsOf(lesson)
  lesson.figure('hops', (now) => {
    const byLine = new Map<string, typeof hops>()
    for (const hop of now.past(hops, HOPS_IN_VIEW))
      pushTo(byLine, `${hop.from} ${hop.to} ${hop.lost}`, hop)
    const arrows = [...byLine.values()].flatMap((same) =>
      same.slice(0, 1).map(({ from, to, lost }): Edge => {
        const numbers = same.map(({ number }) => number)
        const text = numbers.length > 4 ? `${numbers.length} packets` : `#${numbers.join(', ')}`
        const isOnCut = lines.some(
          ({ entity, ends }) => joins({ from, to }, ends) && isCut(entity, now),
        )
        return {
          from,
          to,
          lost,
          label: lost ? `${isOnCut ? 'cut: ' : ''}${text} lost` : text,
          tone: lost ? 'loss' : 'request',
        }
      }),
    )
    return { title: 'The packets (#1, #2, …) that took each line', ...map(now, arrows) }
  })
}
