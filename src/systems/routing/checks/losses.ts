/** Explains a missing packet, but only by something that happened to it or to its route to that receiver. */
import type {
  EntityId,
  Faults,
  FoldContext,
  KnownLimit,
  RecordOf,
} from '../../../simulation/checks/api.ts'
import { programOf } from '../../../simulation/checks/api.ts'
import { type Link, type Period, RouteHistory } from './route-history.ts'

/** The neighbour timeout, and time to count to infinity on the slowest lines. */
const CONVERGENCE_NS = 6e9
/** A gateway learns that it has become a neighbour's next hop within the neighbour timeout. */
const ANNOUNCEMENT_NS = 2.5e9
/** A packet can be inside a gateway for this long after its last record. */
const PROCESSING_NS = 1e8

const congestion = (host: string): KnownLimit => ({
  limit: 'congestion',
  says: `A full queue at ${host} dropped it.`,
})
const DISCARDS: Readonly<Record<string, (host: string) => KnownLimit>> = {
  'queue full': congestion,
  'receive queue full': congestion,
  'hop limit': (host) => ({ limit: 'hop-limit', says: `It reached the hop limit at ${host}.` }),
  'no circuit': (host) => ({
    limit: 'circuit-broken',
    says: `Its circuit no longer existed at ${host}.`,
  }),
  'out of order': (host) => ({
    limit: 'circuit-broken',
    says: `An earlier packet of its circuit was missing at ${host}.`,
  }),
}

const FRAME_EVENTS = [
  'frameAddressed',
  'frameDone',
  'frameDropped',
  'accepted',
  'lost',
  'damaged',
  'overrun',
] as const
type Step = RecordOf<'pupForwarded' | 'pupDiscarded' | (typeof FRAME_EVENTS)[number]>

interface Journey {
  readonly sentNs: number
  seenNs: number
  /** By frame. */
  readonly links: Map<EntityId, Link>
  /** Each is at a host or on a link. */
  readonly losses: {
    readonly host: EntityId
    readonly link?: Link | undefined
    readonly limit: KnownLimit
  }[]
}

export class Losses {
  private readonly journeys = new Map<EntityId, Journey>()
  private readonly context: FoldContext
  private readonly faults: Faults
  private readonly history: RouteHistory

  constructor(context: FoldContext, faults: Faults) {
    this.context = context
    this.faults = faults
    this.history = new RouteHistory(context, faults)
    context.on('pupSent', ({ entity, time }) =>
      this.journeys.set(entity, { sentNs: time, seenNs: time, links: new Map(), losses: [] }),
    )
    context.on(['pupForwarded', 'pupDiscarded'], (at) => this.record(at.entity, at))
    context.on(FRAME_EVENTS, (at) => this.record(context.parentOf(at.entity), at))
  }

  private record(packet: EntityId, at: Step): void {
    const journey = this.journeys.get(packet)
    if (!journey) return
    journey.seenNs = at.time
    if (at.type === 'frameAddressed') journey.links.set(at.entity, [at.sender, at.receiver])
    if (at.type === 'pupForwarded' || at.type === 'frameDone') return
    const host = this.faults.hostOf(at.type === 'pupDiscarded' ? at.node : at.receiver)
    const limit = this.limitOf(at, host)
    if (limit) journey.losses.push({ host, link: journey.links.get(at.entity), limit })
  }

  /** A loss at a cut or a dead gateway is no excuse in itself: routing must find a way round. */
  private limitOf(at: Step, host: EntityId): KnownLimit | undefined {
    if (at.type === 'pupDiscarded' || at.type === 'frameDropped')
      return DISCARDS[at.reason]?.(this.context.nameOf(host))
    if (at.type === 'overrun') return congestion(this.context.nameOf(host))
    const isLost = at.type === 'lost' && (at.reason === 'intervention' || at.reason === 'rate')
    if (!isLost && at.type !== 'damaged') return undefined
    return {
      limit: 'packet-lost',
      says: `It was ${isLost ? 'lost' : 'corrupted'} on its way to ${this.context.nameOf(at.receiver)}, and nothing is retransmitted.`,
    }
  }

  /** The links that the packet took or should have taken, and the network whose table entries decide that. */
  private routeOf(
    packet: EntityId,
    receiver: EntityId,
    flight: Period,
  ): { links: Link[]; network: number; leadNs: number } {
    const { context, faults, history } = this
    const [source, target] = [faults.hostOf(packet), faults.hostOf(receiver)]
    const { algorithm = 'basic', network: own } = programOf(context, receiver)?.args ?? {}
    const { toNetwork, network: origin } = programOf(context, context.parentOf(packet))?.args ?? {}
    const network = Number(toNetwork ?? (algorithm === 'separate' ? own : origin))
    let links: Link[]
    if (toNetwork !== undefined || algorithm === 'flood')
      links = [...(this.journeys.get(packet)?.links.values() ?? [])]
    else if (algorithm === 'separate') links = history.route(source, network, flight)
    else links = history.route(target, network, flight).map(([from, to]) => [to, from])
    // The two ends are on the route even if the tables lead nowhere.
    links.push([source, source], [target, target])
    return { links, network, leadNs: algorithm === 'extended' ? ANNOUNCEMENT_NS : 0 }
  }

  explain(packet: EntityId, receiver: EntityId): KnownLimit | null {
    const { sentNs, seenNs, losses } = this.journeys.get(packet) as Journey
    const endNs = seenNs + PROCESSING_NS
    const { links, network, leadNs } = this.routeOf(packet, receiver, [sentNs, endNs])
    const hosts = links.flat()
    const loss = losses.find(({ host, link }) =>
      link ? links.some(([from, to]) => from === link[0] && to === link[1]) : hosts.includes(host),
    )
    if (loss) return loss.limit
    const outage = this.history.outageOn(links, [sentNs - CONVERGENCE_NS, endNs])
    if (outage)
      return {
        limit: 'route-failed',
        says: `On its route, ${outage}, and nothing is retransmitted.`,
      }
    const unsettled = hosts.find((host) =>
      this.history
        .changesOf(host, network)
        .some(({ time }) => time >= sentNs - leadNs && time <= endNs + CONVERGENCE_NS),
    )
    if (unsettled === undefined) return null
    return {
      limit: 'route-converging',
      says: `${this.context.nameOf(unsettled)}’s route to network ${network} had not settled.`,
    }
  }
}
