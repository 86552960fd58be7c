/** A text cites a rule by its id, as in `rule {rule:prepare}`, because its number depends on the parameters and the release. */
import type { RunRule } from './run-rules.ts'

const CITATION = /\{rule:([^{}]*)\}/g

export const citedRules = (text: string): string[] =>
  [...text.matchAll(CITATION)].map(([, id = '']) => id)

/** A citation of a rule that is not among `rules` stays as it was typed. */
export const withRuleNumbers = (
  text: string,
  rules: readonly Pick<RunRule, 'id' | 'number'>[],
): string =>
  text.replace(CITATION, (typed, id) => `${rules.find((rule) => rule.id === id)?.number ?? typed}`)
