/** The horizon: the instant up to which a sandbox's run is simulated, although its scenario would end it earlier. */

import { NS_PER_MS } from '../../base/time-units.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { ScenarioDocument } from './document.ts'
import { LIMITS } from './limits.ts'

/** A run is simulated ahead of the cursor, and its links must still open if the author slows the clock. */
const MARGIN = 4

/** The furthest horizon that a sandbox of this scenario can need. */
export function furthestHorizonNs({ byHand }: Pick<ScenarioDocument, 'byHand'>): number {
  if (!byHand?.paceMs) return LIMITS.horizonNs
  const ms = (byHand.readyMs ?? 0) + MARGIN * LIMITS.sandboxSeconds * byHand.paceMs
  return Math.min(LIMITS.horizonNs, Math.round(ms * NS_PER_MS))
}

/** Null if the run can be simulated. */
export function horizonProblem(
  document: Pick<ScenarioDocument, 'byHand'>,
  { horizonNs = 0 }: Pick<RunInputs, 'horizonNs'>,
): string | null {
  const furthest = furthestHorizonNs(document)
  return horizonNs > furthest
    ? `The run is to last ${horizonNs / 1e9} s, but this scenario can run for at most ${furthest / 1e9} s.`
    : null
}

/**
 * Where the horizon cuts off a run whose other users are still at work. It is infinite if the run goes on until it
 * comes to rest, as it does without a horizon, or once they have stopped.
 */
export function cutOffNs(
  { otherUsers }: RunSetup,
  { horizonNs = Number.POSITIVE_INFINITY, interventions }: RunInputs,
): number {
  const ns = Math.max(horizonNs, ...interventions.map(({ time }) => time))
  return otherUsers && ns < otherUsers.untilNs ? ns : Number.POSITIVE_INFINITY
}

/** The field by itself, to be spread into other inputs or into a stored run. */
export const horizonOf = (
  source: { readonly horizonNs?: number | undefined } | undefined,
): Pick<RunInputs, 'horizonNs'> =>
  source?.horizonNs === undefined ? {} : { horizonNs: source.horizonNs }

/** The same inputs with the horizon of `source`, or without one. */
export function withHorizonOf(
  { horizonNs: _own, ...inputs }: RunInputs,
  source: Parameters<typeof horizonOf>[0],
): RunInputs {
  return { ...inputs, ...horizonOf(source) }
}
