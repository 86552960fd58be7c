/** Refuses a horizon that a protocol could never reach, before its run has used up the limit of handlers. */
import { BadInput } from '../../simulation/engine/assert.ts'
import type { Simulation } from '../../simulation/engine/simulation.ts'
import { PROTOCOL_LIMITS } from '../../simulation/protocol/model.ts'

/** So many events after the work has settled show the rate of the heartbeats. */
const SAMPLE_EVENTS = 2000
/** A sandbox doubles its horizon, so its own links may ask for twice the limit. */
const MOST_EVENTS = 4 * PROTOCOL_LIMITS.handlers

/** Call the result between batches. Without its horizon, the run would end at `settledNs`. */
export function horizonGuard(sim: Simulation, settledNs: number, horizonNs: number): () => void {
  let start: { readonly ns: number; readonly events: number } | undefined
  return () => {
    if (sim.now <= settledNs) return
    start ??= { ns: sim.now, events: sim.events }
    const events = sim.events - start.events
    // A short burst of events says nothing about the rate.
    if (events < SAMPLE_EVENTS || sim.now < 2 * start.ns) return
    if ((events * (horizonNs - start.ns)) / (sim.now - start.ns) <= MOST_EVENTS) return
    throw new BadInput(
      `The run is to last ${horizonNs / 1e9} s, but its protocol would pass the limit of ${PROTOCOL_LIMITS.handlers} handlers long before that.`,
      'horizonNs',
    )
  }
}
