/** Chooses the part of the rules that is shown. The cursor has no say in it, so no text moves while a run plays. */

import { cached } from '../../base/cached.ts'
import {
  RULE_PARTS,
  type RulePart,
  ruleHighlight,
  ruleLabel,
} from '../../simulation/trace/run-rules.ts'
import type { LessonModel } from '../lesson/model.ts'
import type { Subject } from '../lesson/subject.ts'
import { type PlacedRule, type Rules, rulesAt } from './figure.ts'

export interface OpenPart {
  readonly part: RulePart
  /** The ids of highlighted rules of other parts, which are listed with it. */
  readonly others: readonly string[]
}

/** The rules without tags. */
export const listOf = cached((model: LessonModel) => rulesAt(model.whole ?? model, 0))

export const placedRules = ({ roles }: Rules): PlacedRule[] =>
  roles.flatMap(({ rules }) => rules).sort((a, b) => a.number - b.number)

export const partsOf = ({ roles, details }: Rules): RulePart[] =>
  RULE_PARTS.filter(
    (part) =>
      roles.some(({ rules }) => rules.some((rule) => rule.part === part)) ||
      (part === 'simulation' && details.length > 0),
  )

export const highlightsOfRule = (rule: PlacedRule, patterns: readonly string[]): string[] =>
  patterns.filter((pattern) => pattern === ruleHighlight(rule) || pattern === ruleLabel(rule))

/** The user's choice comes first, then a highlighted rule, the step's choice, and a rule that a faulty variant changes. */
export function openPartOf(
  model: LessonModel,
  show: Subject = {},
  patterns: readonly string[] = [],
): OpenPart {
  const figure = listOf(model)
  const [parts, rules] = [partsOf(figure), placedRules(figure)]
  const present = (part: RulePart | undefined): RulePart | undefined =>
    parts.find((each) => each === part)
  const chosen = present(show.chosenRules)
  if (chosen) return { part: chosen, others: [] }
  const all = [...patterns, ...(show.pageHighlights ?? [])]
  const highlighted = rules.filter((rule) => highlightsOfRule(rule, all).length > 0)
  const part =
    (highlighted.find((rule) => rule.part === show.rules) ?? highlighted[0])?.part ??
    present(show.rules) ??
    rules.find((rule) => rule.isChanged && rule.part !== 'simulation')?.part ??
    parts[0] ??
    'normal'
  return { part, others: highlighted.flatMap((rule) => (rule.part === part ? [] : rule.id)) }
}
