/** What the ways to choose the faults of one of Check's runs have in common. */

import { NS_PER_US } from '../../base/time-units.ts'
import type { ActionName } from '../trace/kinds.ts'
import type { Episode } from '../trace/run-inputs.ts'
import type { Cluster } from './cluster.ts'
import type { Faults } from './faults.ts'
import { type Delivery, deliveryId, strike } from './network.ts'
import { Plan } from './plan.ts'
import type { Powers } from './powers.ts'

export interface Struck {
  readonly delivery: Delivery
  readonly action: ActionName
  /** µs */
  amount: number
}

export class FaultChooser {
  protected readonly cluster: Cluster
  protected readonly faults: Faults
  protected readonly powers: Powers
  protected readonly plan: Plan
  protected readonly struck: Struck[] = []
  protected readonly placed: Episode[] = []

  constructor(cluster: Cluster, faults: Faults, powers: Powers, seed: number) {
    this.cluster = cluster
    this.faults = faults
    this.powers = powers
    this.plan = new Plan(powers, seed)
  }

  /** The faults so far, as ordinary interventions. A fault on a message is armed from the start. */
  episodes(): Episode[] {
    const onMessages = this.struck.map(({ delivery, action, amount }) => [
      { time: 0, action, target: deliveryId(delivery), ...(amount > 0 && { amount }) },
    ])
    return [...onMessages, ...this.placed]
  }

  protected isExposed({ message: { sender }, receiver }: Delivery): boolean {
    return receiver !== sender && !this.cluster.network.isReliable(sender, receiver)
  }

  protected at(time: number, act: () => void): void {
    this.cluster.sim.intervene({ time, afterEvents: Number.POSITIVE_INFINITY, act })
  }

  protected place(...episodes: Episode[]): void {
    this.placed.push(...episodes)
    this.faults.place(episodes.flat())
  }

  protected strike(delivery: Delivery, action: ActionName, amount: number): Struck {
    const struck = { delivery, action, amount }
    strike(delivery, action, amount)
    this.struck.push(struck)
    return struck
  }

  /** For as long as it may. `hasten` then chooses the arrival. */
  protected holdBack(delivery: Delivery, action: 'delay' | 'hold'): void {
    const { endNs, delayNs } = this.powers
    const amount = Math.floor(Math.min(endNs - delivery.dueNs, delayNs, 1e12) / NS_PER_US)
    if (amount >= 1) this.strike(delivery, action, amount)
  }

  /** Shortens a delay, so that its message arrives just after `dueNs`. */
  protected hasten(struck: Struck, dueNs: number): void {
    const { delivery, amount } = struck
    const savedUs = Math.min(amount - 1, Math.floor((delivery.dueNs - dueNs) / NS_PER_US))
    if (savedUs <= 0) return
    struck.amount -= savedUs
    this.cluster.network.hasten(delivery, savedUs * NS_PER_US)
  }
}
