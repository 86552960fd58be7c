/** The rules as lines of plain text. */
import {
  PART_TITLES,
  RULE_PARTS,
  type RulePart,
  type RunRule,
  type RunRules,
  rulesIn,
  ruleText,
} from '../../simulation/trace/run-rules.ts'

const lineOf = (rule: RunRule): string =>
  `${String(rule.number).padStart(3)}  ${ruleText(rule)}${rule.isChanged ? ' [changed]' : ''}`

export function linesOfPart({ roles, details = [] }: RunRules, part: RulePart): string[] {
  const numbered = roles.flatMap(({ name, rules }) => {
    const own = rules.filter((rule) => rule.part === part)
    return own.length > 0 ? [name, ...own.map(lineOf)] : []
  })
  const unnumbered = part === 'simulation' ? details : []
  return [...numbered, ...unnumbered.map((pieces) => ruleText({ pieces }))]
}

export function ruleLines(rules: RunRules): string[] {
  if (rules.note) return [rules.note]
  const isDivided = rulesIn(rules).some(({ part }) => part === 'failure')
  return RULE_PARTS.flatMap((part) => {
    const lines = linesOfPart(rules, part)
    if (lines.length === 0) return []
    if (part !== 'normal') return ['', `${PART_TITLES[part]}:`, ...lines]
    return isDivided ? [`${PART_TITLES[part]}:`, ...lines] : lines
  })
}
