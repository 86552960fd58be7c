/** The document's own faults, bound to its parameters. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import {
  namesIn,
  parseNames,
  renameInAction,
  renaming,
} from '../../../simulation/trace/machine-names.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { ScenarioDocument } from '../document.ts'
import { holds, termValue, type Values, valuesOf } from '../parameters.ts'

export function ownInterventions(
  document: ScenarioDocument,
  parameters: Values = {},
): readonly Intervention[] {
  return placedFaults(document, valuesOf(document, parameters))
}

/** Those whose conditions hold, each with its time and with its machines’ present names. */
export function placedFaults(document: ScenarioDocument, values: Values): readonly Intervention[] {
  const rename = renaming(parseNames(document.names), namesIn(values))
  const placed = (document.interventions ?? []).flatMap(({ when = [], ...what }, i) => {
    if (!when.every((condition) => holds(condition, values))) return []
    if (!('timeMs' in what)) return [what]
    const { timeMs, ...rest } = what
    const time = termValue(timeMs, values, `interventions[${i}]: timeMs`)
    return [{ ...rest, time: Math.max(0, Math.round(time * NS_PER_MS)) }]
  })
  return placed.map((each) => renameInAction(each, rename))
}
