/** Chooses the faults of links and clocks for one run of the search. */

import { NS_PER_US } from '../../base/time-units.ts'
import type { Episode } from '../trace/run-inputs.ts'
import type { Cluster, Machine } from './cluster.ts'
import type { NodeId } from './model.ts'
import type { Plan } from './plan.ts'
import type { Powers } from './powers.ts'

type Direction = 'both' | 'out' | 'in'
const DIRECTIONS: readonly Direction[] = ['both', 'both', 'out', 'in']

const pairOf = (a: NodeId, b: NodeId): number =>
  Math.min(a.place, b.place) * 256 + Math.max(a.place, b.place)

function targetOf(node: NodeId, peer: NodeId, direction: Direction): string {
  if (direction === 'in') return `${peer.name}@${node.name}`
  return `${node.name}${direction === 'out' ? '@' : ','}${peer.name}`
}

export class LinkAndClockFaults {
  private readonly cluster: Cluster
  private readonly powers: Powers
  private readonly plan: Plan
  /** For each pair of machines, when the failure of its link ends. */
  private readonly downUntil = new Map<number, number>()
  private readonly jumped: NodeId[] = []

  constructor(cluster: Cluster, powers: Powers, plan: Plan) {
    this.cluster = cluster
    this.powers = powers
    this.plan = plan
  }

  /** The faults that stay to the end of the run. */
  lasting(): Episode[] {
    return [...this.drifts(), ...this.lostLinks()]
  }

  /** A margin that is too small shows when two clocks are at opposite extremes. */
  private drifts(): Episode[] {
    const { plan, powers } = this
    if (powers.driftPpm === 0 || plan.happens(0.15)) return []
    const drift = ({ name: target }: NodeId, time: number): Episode[] => {
      const amount = this.signed(powers.driftPpm)
      return plan.happens(0.8) ? [[{ time, action: 'drift', target, amount }]] : []
    }
    const { nodes } = this.cluster.protocol
    const changes = plan.happens(0.2) ? drift(plan.pick(nodes), this.moment()) : []
    return [...nodes.flatMap((node) => drift(node, 0)), ...changes]
  }

  /** Links that share a machine fail together more often than by chance. */
  private lostLinks(): Episode[] {
    const { plan, powers } = this
    if (powers.links === 0 || plan.happens(0.25)) return []
    const { nodes } = this.cluster.protocol
    const count = plan.happens(0.6) ? powers.links : 1 + Math.floor(plan.fraction() * powers.links)
    const episodes: Episode[] = []
    let node = plan.pick(nodes)
    let time = plan.happens(0.25) ? 0 : this.moment()
    for (let i = 0; i < count; i++) {
      const free = this.freePeers(node, 0)
      const alike = free.filter(({ kind }) => kind === node.kind)
      const peer = plan.pick(alike.length > 0 && plan.happens(0.6) ? alike : free)
      if (peer) {
        this.downUntil.set(pairOf(node, peer), Number.POSITIVE_INFINITY)
        const target = targetOf(node, peer, plan.pick(DIRECTIONS))
        episodes.push([{ time, action: 'disconnect', target }])
      }
      if (!peer || plan.happens(0.5)) node = plan.pick(nodes)
      if (plan.happens(0.5)) time = this.moment()
    }
    return episodes
  }

  /** A node loses one link, those to its own class, some, or all. `amount` is the duration, µs. */
  partialPartition(node: NodeId, time: number, amount: number): Episode[] {
    const { plan } = this
    const free = this.freePeers(node, time)
    if (free.length === 0) return []
    const alike = free.filter(({ kind }) => kind === node.kind)
    const some = free.filter(() => plan.happens(0.5))
    const shapes = [
      [plan.pick(free)],
      alike.length > 0 ? [plan.pick(alike)] : [],
      alike,
      some,
      free,
    ]
    const direction = plan.pick(DIRECTIONS)
    const endNs = time + amount * NS_PER_US
    return plan.pick(shapes.filter(({ length }) => length > 0)).map((peer) => {
      this.downUntil.set(pairOf(node, peer), endNs)
      const target = targetOf(node, peer, direction)
      return [
        { time, action: 'disconnect', target },
        { time: endNs, action: 'reconnect', target },
      ]
    })
  }

  /** A clock jumps once at most, so that no two of its readings are further out than the claim allows. */
  jump(node: NodeId, time: number): Episode[] {
    if (this.jumped.includes(node)) return []
    const { machines, sim } = this.cluster
    const { offsetMs, rate } = (machines[node.place] as Machine).clock
    const readsUs = Math.floor(offsetMs * 1000 + (sim.now * rate) / NS_PER_US)
    // No real clock goes back before its epoch, so code may take 0 for the distant past.
    const amount = Math.max(this.signed(this.powers.jumpUs), Math.min(0, 1 - readsUs))
    if (amount === 0) return []
    this.jumped.push(node)
    return [[{ time, action: 'jump', target: node.name, amount }]]
  }

  private freePeers(node: NodeId, time: number): NodeId[] {
    const { protocol, network } = this.cluster
    return protocol.nodes.filter(
      (peer) =>
        peer !== node &&
        !network.isReliable(node, peer) &&
        (this.downUntil.get(pairOf(node, peer)) ?? -1) < time,
    )
  }

  private signed(most: number): number {
    const { plan } = this
    const size = plan.happens(0.7) ? most : Math.max(1, Math.floor(plan.fraction() * most))
    return plan.happens(0.5) ? size : -size
  }

  private moment(): number {
    return Math.floor((this.plan.fraction() * this.plan.lastNs) / NS_PER_US) * NS_PER_US
  }
}
