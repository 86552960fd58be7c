/** The heading of a scenario's figure. */

import { joinWithAnd } from '../../../base/words.ts'
import { applicableParameters } from '../../../scenario/document/by-hand.ts'
import type { Parameter, ScenarioDocument } from '../../../scenario/document/document.ts'
import { holds, valuesOf } from '../../../scenario/document/parameters.ts'
import { assignmentsIn } from '../../../scenario/text/parse.ts'
import type { Heading, ParsedText } from '../../../scenario/text/parsed-text.ts'
import type { PlannedRun } from './outcome.ts'
import { describeValues } from './parameter-values.ts'

/** A fingerprint's first half stands for the values, and its second for the events. */
const eventsOf = ({ summary }: PlannedRun): string | undefined => summary?.fingerprint.split('·')[1]

const keysIn = (line: Heading | undefined): string[] =>
  assignmentsIn(line?.text ?? '').map((each) => each.replace(/=.*/, '').toLowerCase())

/**
 * It names the compared values, and the variants that `set` chooses, such as “Replication: asynchronous”, without which
 * a reader would blame the usual protocol. It states no number from `set`, because one run cannot tell whether it is used.
 * For example, `C1 synchronize 0 10 10` gives its own delays, although `set` has chosen “17 ms out, 3 ms back”.
 */
export function headingOf(
  document: ScenarioDocument,
  { set, compare }: ParsedText,
  run: PlannedRun,
  other?: PlannedRun,
): string {
  const all = valuesOf(document, run.inputs.parameters)
  const isCompared = ({ key }: Parameter): boolean => keysIn(compare).includes(key.toLowerCase())
  const used = applicableParameters(document, all).filter(({ usedWhen = [] }) =>
    usedWhen.every((condition) => holds(condition, all)),
  )
  const describe = ({ key, default: usual }: Parameter): string =>
    describeValues(document, { [key]: run.inputs.parameters[key] ?? usual })
  const isVariant = (each: Parameter): boolean => used.includes(each) && !/\d/.test(describe(each))
  const isSet = ({ key }: Parameter): boolean => keysIn(set).includes(key.toLowerCase())
  const hasSeed = keysIn(compare).includes('seed')
  if (other && eventsOf(run) && eventsOf(run) === eventsOf(other)) {
    // A variant keeps its name, because a system may draw the same events differently for it.
    const idle = document.switches.filter((each) => isCompared(each) && !isVariant(each))
    const labels = [...idle.map(({ label }) => label), ...(hasSeed ? ['Seed'] : [])]
    return [
      ...used.filter((each) => isVariant(each) && (isSet(each) || isCompared(each))).map(describe),
      ...(labels.length > 0 ? [`${joinWithAnd(labels)}: no effect on these events`] : []),
    ].join(' · ')
  }
  const values = used
    .filter((each) => isCompared(each) || (isSet(each) && isVariant(each)))
    .map(describe)
  return [...values, ...(hasSeed ? [`Seed: ${run.inputs.seed}`] : [])].join(' · ')
}
