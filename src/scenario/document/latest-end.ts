/** When a run ends that ends when nothing is left to happen, although something is. */
import { isCall } from '../../simulation/trace/calls.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { BoundScenario } from './binding/bound.ts'

/**
 * ns. A script may keep a run going for ever: a client whose Send is never answered is told again and again that its
 * server is alive. Programs of the library come to an end by themselves, some after days.
 */
export const SCRIPTS_END_NS = 600e9

/** ns. A Send to a process that a user has suspended never returns either. */
const SUSPENDED_NS = 20e9

function ownLimit(
  { atMostNs, processes }: BoundScenario,
  entries: readonly Intervention[],
): number | undefined {
  if (atMostNs !== undefined) return atMostNs
  if (entries.some((each) => isCall(each) && /^\s*suspend\b/i.test(each.text ?? '')))
    return Math.max(...entries.map(({ time }) => time)) + SUSPENDED_NS
  return processes.some(({ program }) => program === 'script') ? SCRIPTS_END_NS : undefined
}

/** Undefined where the run takes as long as it takes. With a horizon, the scenario's limit counts from the last action. */
export function latestEnd(
  bound: BoundScenario,
  { interventions, horizonNs }: Pick<RunInputs, 'interventions' | 'horizonNs'>,
): number | undefined {
  const own = ownLimit(bound, interventions)
  if (own === undefined || horizonNs === undefined) return own
  const lastNs = Math.min(horizonNs, Math.max(0, ...interventions.map(({ time }) => time)))
  return Math.max(own, horizonNs, lastNs + (bound.atMostNs ?? 0))
}
