import type { ScenarioDocument } from '../document/document.ts'
import { trial } from './trial.ts'

/** Tries every choice and both ends of every range; lists those that do not finish or that violate another check than `allowed`. */
export function failingExtremes(
  document: ScenarioDocument,
  allowed: readonly string[] = [],
): string[] {
  const single = { ...document, metrics: document.metrics.filter(({ kind }) => kind === 'run') }
  return document.switches.flatMap((parameter) => {
    const values =
      parameter.kind === 'choice'
        ? parameter.values.map(({ value }) => value)
        : [parameter.min, parameter.max]
    return values
      .filter((value) => value !== parameter.default)
      .flatMap((value) => {
        const { summary } = trial(single, { parameters: { [parameter.key]: value } }, 'summaries')
        const violation = summary.violations.find(({ check }) => !allowed.includes(check))
        return violation || summary.endReason !== 'quiescent'
          ? [`${parameter.key}=${value}: ${violation?.says ?? summary.endReason}`]
          : []
      })
  })
}
