/** A message that the user holds is not lost. A liveness invariant is violated only if releasing it would not help. */
import { AssertionFailure } from '../engine/assert.ts'
import { DEFAULT_LIMITS, Simulation } from '../engine/simulation.ts'
import type { Value } from '../python/values.ts'
import { waitsForRelease } from '../trace/calls.ts'
import { EndReason } from '../trace/kinds.ts'
import type { Intervention } from '../trace/run-inputs.ts'
import { Cluster } from './cluster.ts'
import { Faults } from './faults.ts'
import type { Protocol } from './model.ts'
import { type Delivery, GAP_NS } from './network.ts'

/** Only a hold shields a message from every partition. */
const heldIn = ({ network, sim }: Cluster): Delivery[] =>
  [...network.inFlight]
    .flatMap(({ deliveries }) => deliveries)
    .filter(({ exposedNs, dueNs }) => exposedNs === Number.POSITIVE_INFINITY && dueNs > sim.now)

export const awaitsRelease = (cluster: Cluster, entries: readonly Intervention[]): boolean =>
  entries.some(waitsForRelease) && heldIn(cluster).length > 0

/**
 * Repeats a run, releases its held messages at `endNs`, and gives the work time to settle. Returns the result of each
 * liveness invariant that is false even then, by its id.
 */
export function violatedAfterRelease(
  protocol: Protocol,
  seed: number,
  entries: readonly Intervention[],
  endNs: number,
): Map<string, Value> {
  const sim = new Simulation(seed, 'nothing', null, false)
  const cluster = new Cluster(sim, protocol, seed)
  const violated = new Map<string, Value>()
  new Faults(cluster).place(entries)
  cluster.start()
  sim.run({ ...DEFAULT_LIMITS, untilNs: endNs })
  // A released message may lead to another that is to be held. All calls may have queued, so each round is a whole run.
  for (let held = heldIn(cluster); held.length > 0; held = heldIn(cluster)) {
    for (const each of held) cluster.network.hasten(each, each.dueNs - sim.now - GAP_NS)
    const reason = sim.run({ ...DEFAULT_LIMITS, untilNs: sim.now + Math.max(endNs, GAP_NS) })
    if (reason !== EndReason.time && reason !== EndReason.quiescent) return violated
  }
  cluster.invariants.onViolation = ({ id }) => void violated.set(id, cluster.invariants.result)
  try {
    cluster.invariants.checkLiveness()
  } catch (error) {
    if (!(error instanceof AssertionFailure)) throw error
  }
  return violated
}
