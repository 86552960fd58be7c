/** Reports the user's operations and faults that lie beyond the end of a run. */

import { NS_PER_MS } from '../../base/time-units.ts'
import { isCall } from '../../simulation/trace/calls.ts'
import { type Intervention, interventionName } from '../../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'

const inMs = (ns: number): string => `${Math.round(ns / 1000) / (NS_PER_MS / 1000)} ms`

/** Work that is still open after half of the run is blocked, and more time would not help it. */
function withCutShort(summary: RunSummary, entries: readonly Intervention[]): RunSummary {
  const { simulatedNs, unanswered } = summary
  const last = entries.findLast(
    (each) => isCall(each) && each.time <= simulatedNs && 2 * each.time > simulatedNs,
  )
  // Only a run that should have come to rest has the list of unanswered processes.
  if (!last || !unanswered) return summary
  return {
    ...summary,
    cutShort: `The run reaches its limit of ${inMs(simulatedNs)} before it comes to rest, so the effects of “${last.text}” at ${inMs(last.time)} may be incomplete.`,
  }
}

export function withUnreached(given: RunSummary, entries: readonly Intervention[]): RunSummary {
  const summary = withCutShort(given, entries)
  const { simulatedNs, didNotApply, refusedCalls = [] } = summary
  const late = entries.filter(
    (each) => each.time > simulatedNs && !didNotApply.includes(interventionName(each)),
  )
  if (late.length === 0) return summary
  const refused = late.filter(isCall).map((call) => ({
    call: interventionName(call),
    says: `The run ends at ${inMs(simulatedNs)}, before ${call.target} is asked for “${call.text}” at ${inMs(call.time)}. Ask earlier.`,
    isInvalid: false,
  }))
  return {
    ...summary,
    didNotApply: [...didNotApply, ...late.map(interventionName)],
    ...(refused.length > 0 && { refusedCalls: [...refusedCalls, ...refused] }),
  }
}
