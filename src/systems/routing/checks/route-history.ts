/** What each gateway's table said over time, and when gateways and lines failed. */
import type { EntityId, Faults, FoldContext } from '../../../simulation/checks/api.ts'
import { NONE, networkOf, networksOf } from '../../../simulation/checks/api.ts'

export type Period = readonly [fromNs: number, toNs: number]
/** Two neighbouring hosts. */
export type Link = readonly [from: EntityId, to: EntityId]

interface Change {
  readonly time: number
  /** NONE if the route was withdrawn or the network is the gateway's own. */
  readonly next: EntityId
}
interface Outage {
  /** One host, or all those on a network. */
  readonly hosts: readonly EntityId[]
  readonly period: Period
  readonly says: string
}

/** A shorter pause cannot make a neighbour time out. */
const LONG_PAUSE_NS = 1e9

export class RouteHistory {
  private readonly changes = new Map<string, Change[]>()
  private readonly outages: Outage[] = []

  constructor(context: FoldContext, faults: Faults) {
    const peers = peersByInterface(context)
    context.on('routeChanged', ({ entity, network, route, time }) => {
      const host = faults.hostOf(entity)
      const changes = this.changesOf(host, network)
      const next = peers.get(host)?.[Number.parseInt(route, 10) - 1] ?? NONE
      changes.push({ time, next })
      this.changes.set(`${host} ${network}`, changes)
    })
    context.on(['cableCut', 'cableHealed'], ({ entity, time }) => {
      const { name, kind, attachments } = networkOf(context.setup, entity)
      const hosts = attachments.map(({ host }) => host)
      // No picture shows a line's own name.
      const ends = hosts.map((host) => context.nameOf(host)).join(' and ')
      const network = kind === 'line' ? `the line between ${ends}` : name
      this.outages.push({ hosts, period: [time, time], says: `${network} was cut` })
    })
    context.on(['isolated', 'isolationEnded'], ({ time }) => {
      const hosts = context.setup.hosts.map(({ entity }) => entity)
      this.outages.push({ hosts, period: [time, time], says: 'the network was partitioned' })
    })
    const stopped = (entity: EntityId, period: Period, how: string): void => {
      const host = faults.hostOf(entity)
      this.outages.push({ hosts: [host], period, says: `${context.nameOf(host)} ${how}` })
    }
    context.on(['crash', 'reboot'], ({ entity, time }) => stopped(entity, [time, time], 'crashed'))
    context.on('processDestroyed', ({ entity, time }) => {
      if (faults.terminated.has(entity)) stopped(entity, [time, time], 'lost a process')
    })
    let pauseNs = 0
    context.on('intervention', ({ action, amount }) => {
      if (action === 'pause') pauseNs = amount * 1000
    })
    context.on('burstOpen', ({ entity, stage, time }) => {
      if (pauseNs >= LONG_PAUSE_NS && stage === 'paused')
        stopped(entity, [time, time + pauseNs], 'was paused')
    })
  }

  changesOf(host: EntityId, network: number): Change[] {
    return this.changes.get(`${host} ${network}`) ?? []
  }

  /** Follows every next hop to `network` that was in force during the period. */
  route(start: EntityId, network: number, [fromNs, toNs]: Period): Link[] {
    const links: Link[] = []
    const reached = new Set([start])
    for (const host of reached)
      this.changesOf(host, network).forEach(({ time, next }, i, all) => {
        if (next === NONE || time > toNs || (all[i + 1]?.time ?? fromNs) < fromNs) return
        links.push([host, next])
        reached.add(next)
      })
    return links
  }

  /** Describes a failure of one of the links, or of a host at either end, that began or ended in the period. */
  outageOn(links: readonly Link[], [fromNs, toNs]: Period): string | undefined {
    return this.outages.findLast(
      ({ hosts, period }) =>
        period[0] <= toNs &&
        period[1] >= fromNs &&
        links.some(
          (link) => hosts.filter((host) => link.includes(host)).length >= Math.min(2, hosts.length),
        ),
    )?.says
  }
}

function peersByInterface({ setup }: FoldContext): Map<EntityId, EntityId[]> {
  const ends = networksOf(setup).flatMap(({ attachments }) =>
    attachments.map((own) => ({ ...own, peer: attachments.find((each) => each !== own)?.host })),
  )
  const peers = new Map<EntityId, EntityId[]>()
  for (const { host, peer = NONE } of ends.sort((a, b) => a.interface - b.interface))
    peers.set(host, [...(peers.get(host) ?? []), peer])
  return peers
}
