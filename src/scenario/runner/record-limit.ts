/** Refuses a run that is too long to draw or explain. Several such runs are in memory at once, at up to 200 bytes a record. */
import { NS_PER_SECOND } from '../../base/time-units.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'
import { LIMITS } from '../document/limits.ts'

export class RunTooLong extends BadInput {}

/** Give the run `recordsMax`, so that it ends as soon as it has passed the limit. */
export function requireWithinLimit({ records, simulatedNs }: RunSummary): void {
  if (records <= LIMITS.records) return
  const seconds = Number((simulatedNs / NS_PER_SECOND).toPrecision(3))
  throw new RunTooLong(
    `The run is too long: it passes the limit of ${LIMITS.records / 1e6} million records after ${seconds} s of simulated time. Give it less work or an earlier end (“until” in a scenario file).`,
  )
}
