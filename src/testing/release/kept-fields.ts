import { withCurrentLabels } from '../../scenario/upgrade/former-labels.ts'

/** The fields of a released scenario that src/sharing/upgrade leaves as they are. Other tests show that the rest keep their effect. */

const hasLineNumbers = (evidence): boolean => JSON.stringify(evidence).includes('"linesExecuted"')

export function keptFields({ format, wave, ...document }): object {
  const kept = structuredClone(document)
  // older-fields.test.ts
  delete kept.view?.wire
  for (const step of kept.story ?? []) for (const key of ['lanes', 'logs']) delete step[key]
  for (const question of kept.predictions ?? []) delete question.premise
  // rules.test.ts
  for (const rule of kept.rules?.roles.flatMap(({ rules }) => rules) ?? [])
    if (hasLineNumbers(rule.evidence)) delete rule.evidence
  // highlight-tests.ts
  return withCurrentLabels(kept, format ?? 1)
}
