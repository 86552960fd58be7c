/** The internetwork as a map: each gateway's route to the receiver, and the hops that packets took. */

import type { Edge, EntityId, Graph, Lesson, Now } from '../../../analysis/api.ts'
import { hostName, pushTo } from '../../../analysis/api.ts'
import { distinctAscending } from '../../../base/arithmetic.ts'
import { networksOf } from '../../../simulation/trace/networks.ts'
import { placesOf } from './mesh-figures.ts'
import type { RouteOf } from './routes.ts'

const HOPS_IN_VIEW = 96

const joins = ({ from, to }: Edge, ends: readonly string[]): boolean =>
  ends.includes(from) && ends.includes(to)

/**
 * Gateways stand in columns by distance from the sender, and a host above its gateway. The sender stands below, to leave
 * room for the arrow of packets that the first line loses.
 */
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
    if (!isGateway && x === 0) return { id, at: [x, 2] as const }
    const column = places.filter(([, at]) => at[0] === x)
    return { id, at: [x, 1 + column.findIndex(([name]) => name === id)] as const }
  })
  return { lines, nodes }
}

function hopsOf({ trace, packets }: Lesson) {
  return packets
    .filter(({ type }) => type === 'DATA')
    .flatMap(({ exchange, sent, from, arrivals }) =>
      arrivals.map(({ to, at, lost }) => ({
        index: at,
        sent,
        from: hostName(trace, from),
        to: hostName(trace, to),
        lost: Boolean(lost),
        number: Number(trace.localName(exchange).replace('data', '')),
      })),
    )
    .sort((a, b) => a.index - b.index)
}

/** Such as `#1, 4–10`, or `#1 × 8` for a packet in a loop. */
function packetsText(all: readonly number[]): string {
  const numbers = distinctAscending(all)
  if (numbers.length === 1 && all.length > 1) return `#${numbers[0]} × ${all.length}`
  const firsts = numbers.filter((each) => !numbers.includes(each - 1))
  const lasts = numbers.filter((each) => !numbers.includes(each + 1))
  if (firsts.length > 3) return `${numbers.length} packets`
  return `#${firsts.map((first, i) => (first === lasts[i] ? first : `${first}–${lasts[i]}`)).join(', ')}`
}

/** For each direction of a line, one arrow for the packets that crossed it and a broken one for those lost. */
function arrowsOf(hops: Readonly<ReturnType<typeof hopsOf>>): Edge[] {
  const byLine = new Map<string, ReturnType<typeof hopsOf>>()
  for (const hop of hops) pushTo(byLine, `${hop.from} ${hop.to} ${hop.lost}`, hop)
  return [...byLine.values()].flatMap((same) =>
    same.slice(-1).map(({ from, to, lost, sent }): Edge => {
      const text = packetsText(same.map(({ number }) => number))
      return {
        from,
        to,
        message: sent,
        label: lost ? `${text} lost` : text,
        tone: lost ? 'loss' : 'request',
      }
    }),
  )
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
  const map = (
    now: Now,
    arrows: readonly Edge[],
    noteOf: (id: string) => string | undefined,
  ): Graph => ({
    type: 'graph',
    nodes: nodes.map((node) =>
      routers.has(node.id)
        ? { ...node, ...(noteOf(node.id) && { note: noteOf(node.id) ?? '' }) }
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
  const discards = lesson.records('pupDiscarded')
  lesson.figure('hops', (now) => ({
    title: 'The packets (#1, #2, …) on each line',
    ...map(now, arrowsOf(now.past(hops, HOPS_IN_VIEW)), (id) => {
      const own = now
        .past(discards, HOPS_IN_VIEW)
        .filter(({ node }) => hostName(lesson.trace, node) === id)
      const reason = own.at(-1)?.reason
      const count = own.filter((each) => each.reason === reason).length
      return reason && `${reason}: ${count} discarded`
    }),
  }))
}
