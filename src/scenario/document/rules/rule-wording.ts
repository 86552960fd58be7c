/** Words a scenario's rules for the parameters of one run. */
import { boldParts } from '../../../base/marked-text.ts'
import { placeholderParts } from '../../../simulation/trace/placeholder.ts'
import { withRuleNumbers } from '../../../simulation/trace/rule-citations.ts'
import {
  RULE_PARTS,
  type RulePiece,
  type RunRule,
  type RunRules,
} from '../../../simulation/trace/run-rules.ts'
import type { Condition, ScenarioDocument } from '../document.ts'
import { holds, parameterOf, type Values } from '../parameters.ts'
import type { Rule } from '../schema/rule-schema.ts'
import { resolvedEvidence } from './code-evidence.ts'

type Wording = Pick<Rule, 'text' | 'changes'>

const allHold = (conditions: readonly Condition[] | undefined, values: Values): boolean =>
  (conditions ?? []).every((each) => holds(each, values))

function valueWords(document: ScenarioDocument, key: string, values: Values): string {
  const parameter = parameterOf(document, key, 'rules')
  const value = String(values[key])
  return parameter.kind === 'number'
    ? `${value} ${parameter.unit}`.trim()
    : (parameter.values.find((each) => each.value === value)?.label ?? value)
}

/** The text, divided where it changes. Of two changes to the same words, the first applies. */
function changedText({ text, changes = [] }: Wording, values: Values): RulePiece[] {
  const pieces: RulePiece[] = []
  const applying = changes
    .filter(({ when }) => allHold(when, values))
    .map(({ strike = text, ...change }) => ({ ...change, strike, start: text.indexOf(strike) }))
    .sort((a, b) => a.start - b.start)
  let end = 0
  for (const { strike, write = '', correct, start } of applying) {
    if (start < end) continue
    pieces.push({ text: text.slice(end, start) })
    if (correct) pieces.push({ text: write })
    else
      pieces.push({ text: strike, isStruck: true }, { text: write && ` ${write}`, isAdded: true })
    end = start + strike.length
  }
  return [...pieces, { text: text.slice(end) }]
}

function piecesOf(document: ScenarioDocument, rule: Wording, values: Values): RulePiece[] {
  const tones = new Map(Object.entries(document.rules?.tones ?? {}))
  const filled = (text: string): string =>
    placeholderParts(text)
      .map((part) => (typeof part === 'string' ? part : valueWords(document, part.name, values)))
      .join('')
  return changedText(rule, values)
    .flatMap((piece) =>
      boldParts(filled(piece.text)).map((text, i) => ({
        ...piece,
        text,
        ...(i % 2 === 1 && { tone: tones.get(text) ?? 'plain' }),
      })),
    )
    .filter(({ text }) => text !== '')
}

/** `values` has every parameter. Undefined if the scenario declares no rules. */
export function rulesOfRun(document: ScenarioDocument, values: Values): RunRules | undefined {
  if (!document.rules) return undefined
  const { roles, details = [], except = [] } = document.rules
  const unwritten = except.find((each) => holds(each, values))?.switch
  if (unwritten !== undefined) {
    const { label } = parameterOf(document, unwritten, 'rules')
    const value = valueWords(document, unwritten, values)
    return { roles: [], note: `Nobody has written the rules for “${label}: ${value}”.` }
  }
  const present = roles.filter(({ when }) => allHold(when, values))
  if (present.length === 0)
    return { roles: [], note: 'Nobody has written the rules for these parameters.' }
  const listed = present
    .flatMap(({ rules }) => rules)
    .filter((rule) => allHold(rule.when, values) && piecesOf(document, rule, values).length > 0)
  const numbers = RULE_PARTS.flatMap((each) =>
    listed.filter(({ part = 'normal' }) => part === each),
  ).map(({ id }, i) => ({ id, number: i + 1 }))
  const citingPieces = (wording: Wording): RulePiece[] =>
    piecesOf(document, wording, values).map((piece) => ({
      ...piece,
      text: withRuleNumbers(piece.text, numbers),
    }))
  const worded = (rule: Rule): RunRule | [] => {
    const { part = 'normal', sends = [], quiet = false, standing = false, need } = rule
    const numbered = numbers.find(({ id }) => id === rule.id)
    if (!numbered) return []
    const pieces = citingPieces(rule)
    const isChanged = pieces.some(({ isStruck }) => isStruck)
    const evidence = resolvedEvidence(document.protocol ?? '', rule.evidence)
    const flags = { isChanged, isQuiet: quiet, isStanding: standing, isNeeded: need !== undefined }
    return { ...numbered, part, pieces, ...flags, evidence, sends }
  }
  return {
    roles: present.map(({ name, machines, rules }) => ({
      name,
      machines,
      rules: rules.flatMap(worded),
    })),
    details: details.filter(({ when }) => allHold(when, values)).map(citingPieces),
  }
}
