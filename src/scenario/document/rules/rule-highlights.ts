/** A teacher types and sees “Rule 8” among a step's labels. The step stores the rule's id, because its number may change. */
import { type RunRule, ruleHighlight, ruleLabel } from '../../../simulation/trace/run-rules.ts'
import { TEXT_LIMITS } from '../schema/annotation-schema.ts'

type NumberedRule = Pick<RunRule, 'id' | 'number'>
type Naming = (rule: NumberedRule) => string

/** Spaces and commas stay as they were typed. */
const renamed = (
  labels: string,
  rules: readonly NumberedRule[],
  from: Naming,
  to: Naming,
): string =>
  labels.replace(/[^,]+/g, (label) => {
    const rule = rules.find((each) => from(each) === label.trim())
    return rule ? label.replace(from(rule), to(rule)) : label
  })

export const withRuleIds = (labels: string, rules: readonly NumberedRule[]): string =>
  renamed(labels, rules, ruleLabel, ruleHighlight).slice(0, TEXT_LIMITS.storedLabels)

export const withRuleLabels = (labels: string, rules: readonly NumberedRule[]): string =>
  renamed(labels, rules, ruleHighlight, ruleLabel)
