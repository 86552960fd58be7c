/** The heading of a compared run. */

import { joinWithAnd } from '../../../base/words.ts'
import { applicableParameters } from '../../../scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { holds, valuesOf } from '../../../scenario/document/parameters.ts'
import { assignmentsIn } from '../../../scenario/text/parse.ts'
import type { ParsedText } from '../../../scenario/text/parsed-text.ts'
import type { PlannedRun } from './outcome.ts'
import { describeValues } from './parameter-values.ts'

/** A fingerprint's first half stands for the values, and its second for the events. */
const eventsOf = ({ summary }: PlannedRun): string | undefined => summary?.fingerprint.split('·')[1]

/**
 * It names only the values of `compare`, because one run cannot tell whether a value has an effect on it. For example,
 * `C1 synchronize 0 10 10` gives its own delays, whatever `set path=slow-request` says. Two runs can tell.
 */
export function headingOf(
  document: ScenarioDocument,
  { compare }: ParsedText,
  run: PlannedRun,
  other?: PlannedRun,
): string {
  const keys = assignmentsIn(compare?.text ?? '').map((each) =>
    each.replace(/=.*/, '').toLowerCase(),
  )
  const all = valuesOf(document, run.inputs.parameters)
  const compared = document.switches.filter(({ key }) => keys.includes(key.toLowerCase()))
  const hasSeed = keys.includes('seed')
  if (other && eventsOf(run) && eventsOf(run) === eventsOf(other)) {
    const labels = [...compared.map(({ label }) => label), ...(hasSeed ? ['Seed'] : [])]
    return `${joinWithAnd(labels)}: no effect on these events`
  }
  const values = applicableParameters(document, all)
    .filter((each) => compared.includes(each))
    .filter(({ usedWhen = [] }) => usedWhen.every((condition) => holds(condition, all)))
    .map(({ key, default: usual }) =>
      describeValues(document, { [key]: run.inputs.parameters[key] ?? usual }),
    )
  return [...values, ...(hasSeed ? [`Seed: ${run.inputs.seed}`] : [])].join(' · ')
}
