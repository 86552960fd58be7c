/** Turns the sweep's form into its chart. */

import { type Chart, sweepChart } from '../../../many-runs/lab/chart.ts'
import { valuesWords } from '../../../many-runs/lab/chart-words.ts'
import { planSweep, type SweepPlan } from '../../../many-runs/lab/sweep.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { type Values, valuesOf } from '../../../scenario/document/parameters.ts'
import { orRefused, Refusal, type Refused } from '../../../scenario/document/refusal.ts'
import { parseIntervention } from '../../../sharing/links/interventions.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import type { SweepForm } from './sweep-query.ts'

function interventionIn(text: string): Intervention {
  const parsed = parseIntervention(text)
  if (!parsed.ok) throw new Refusal('', parsed.sentence)
  return parsed.intervention
}

/** Each line is named after what the other lacks. */
function chartOf(document: ScenarioDocument, form: SweepForm): Chart {
  const plan = (set: Values, actions: readonly string[]): SweepPlan =>
    planSweep(document, { ...form, set, interventions: actions.map(interventionIn), checks: true })
  const first = plan(form.set, form.actions)
  const secondActions = form.secondActions ?? form.actions
  const second = plan({ ...form.set, ...form.second }, secondActions)
  const [one, other] = [valuesOf(document, first.set), valuesOf(document, second.set)]
  const keys = Object.keys(one).filter((key) => key !== form.key && one[key] !== other[key])
  if (keys.length === 0 && secondActions.join() === form.actions.join())
    return sweepChart(document, first)
  const nameOf = (values: Values): string =>
    valuesWords(
      document,
      Object.fromEntries(Object.entries(values).filter(([key]) => keys.includes(key))),
    )
  return sweepChart(document, first, [
    { ...first, name: nameOf(one) || 'First line' },
    { ...second, name: nameOf(other) || 'Second line' },
  ])
}

/** A refusal of a value begins with the parameter's key, which the command line knows it by. The page knows its label. */
const withLabel = ({ switches }: ScenarioDocument, sentence: string): string =>
  sentence.replace(
    /^\w+(?= takes )/,
    (key) => switches.find((its) => its.key === key)?.label ?? key,
  )

export function chartOfForm(
  form: SweepForm,
  documents: readonly ScenarioDocument[],
): { readonly ok: true; readonly chart: Chart } | Refused {
  const document = documents.find(({ id }) => id === form.scenario)
  if (!document)
    return { ok: false, sentence: `There is no lesson “${form.scenario}” here.`, place: '' }
  const planned = orRefused(() => ({ ok: true as const, chart: chartOf(document, form) }))
  return planned.ok ? planned : { ...planned, sentence: withLabel(document, planned.sentence) }
}
