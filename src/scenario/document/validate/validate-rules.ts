/** Checks the references and the changed words in a protocol's rules. */

import { boldParts } from '../../../base/marked-text.ts'
import { nearest } from '../../../base/nearest.ts'
import { fieldOrColumn } from '../../../simulation/trace/columns.ts'
import { kindNumber } from '../../../simulation/trace/named-record.ts'
import { placeholderParts } from '../../../simulation/trace/placeholder.ts'
import { type RecordPattern, rulesIn } from '../../../simulation/trace/run-rules.ts'
import type { Condition, ScenarioDocument } from '../document.ts'
import { holds, parameterOf, type Values, valuesOf } from '../parameters.ts'
import { withMachinesOf } from '../protocol.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import { codeLines, linesWith } from '../rules/code-evidence.ts'
import { placedRules } from '../rules/rule-places.ts'
import { rulesOfRun } from '../rules/rule-wording.ts'
import type {
  CodeEvidence,
  DeclaredEvidence,
  Rule,
  RuleChange,
  RuleNeed,
  RuleRun,
} from '../schema/rule-schema.ts'
import { targetProblem } from './fault-targets.ts'
import { identityProblem } from './identities.ts'
import { checkRecord } from './validate-record.ts'
import { checkCondition, checkPicture } from './validate-story.ts'

function checkConditions(
  document: ScenarioDocument,
  conditions: readonly Condition[] | undefined,
  place: string,
): void {
  for (const condition of conditions ?? []) checkCondition(document, condition, place)
}

/** Parameters under which the conditions hold: the values that they ask for, with each that one of them leaves open. */
function valuesFor({ switches }: ScenarioDocument, when: readonly Condition[] = []): Values[] {
  const fixed = Object.fromEntries(
    when.filter(({ is }) => is === '=').map((each) => [each.switch, each.value]),
  )
  return when.flatMap((condition) => {
    const parameter = switches.find(({ key }) => key === condition.switch)
    return (parameter?.kind === 'choice' ? parameter.values : [])
      .map(({ value }) => ({ ...fixed, [condition.switch]: value }))
      .filter((values) => holds(condition, values))
  })
}

/** A Python protocol may create a machine only with some parameters, so a name is also looked up with each of these. */
function checkExists(
  document: ScenarioDocument,
  candidates: readonly Values[],
  place: string,
  problemIn: (document: ScenarioDocument) => string | null,
): void {
  let problem = problemIn(document)
  for (const values of candidates) problem &&= problemIn(withMachinesOf(document, values))
  if (problem !== null) throw new Refusal(place, problem)
}

function checkRun(document: ScenarioDocument, run: RuleRun, place: string): void {
  const values = valuesOf(document, run.overrides ?? {}, `${place}: overrides`)
  for (const [i, fault] of (run.interventions ?? []).entries())
    checkExists(document, [values], `${place}: interventions[${i}]`, (its) =>
      targetProblem(its, fault),
    )
}

/** The messages' names between ** and the placeholders in some texts, in one string. */
const markedIn = (...texts: string[]): string =>
  JSON.stringify([
    texts.flatMap((text) => boldParts(text).filter((_, i) => i % 2 === 1)),
    texts.flatMap(placeholderParts).filter((part) => typeof part !== 'string'),
  ])

function checkText(document: ScenarioDocument, text: string, place: string): void {
  for (const part of placeholderParts(text)) {
    if (typeof part === 'string') continue
    if (part.kind !== 'switch') throw new Refusal(place, 'a rule’s only placeholder is {switch:…}')
    parameterOf(document, part.name, place)
  }
}

function checkChange(
  document: ScenarioDocument,
  text: string,
  { when, strike = text, write = '' }: RuleChange,
  place: string,
): void {
  checkConditions(document, when, `${place}: when`)
  checkText(document, write, `${place}: write`)
  const [before = '', ...after] = text.split(strike)
  if (after.length !== 1)
    throw new Refusal(
      `${place}: strike`,
      `the rule’s text must have ${quoteValue(strike)} once, and has it ${after.length} times`,
    )
  if (markedIn(before, strike, ...after) !== markedIn(text))
    throw new Refusal(`${place}: strike`, 'it must not divide a name between ** or a placeholder')
}

/** With a misspelt message or handler, no machine would ever follow the rule. */
function checkNamesInCode(code: string, { where = {} }: RecordPattern, place: string): void {
  const words: string[] = code.match(/\w+/g) ?? []
  for (const key of ['message', 'handler']) {
    const name = where[key]
    if (typeof name !== 'string' || !/^\w+$/.test(name)) continue
    if (!words.includes(name) && !words.includes(`on_${name}`))
      throw new Refusal(`${place}: where`, `the code has no ${key} ${quoteValue(name)}`)
  }
}

function checkCode(
  { protocol }: ScenarioDocument,
  { executes }: CodeEvidence,
  place: string,
): void {
  if (protocol === undefined)
    throw new Refusal(`${place}: executes`, 'it quotes a protocol, and this scenario has none')
  for (const [i, piece] of executes.entries()) {
    const { length } = linesWith(protocol, piece)
    if (length === 1) continue
    const hint =
      length > 1
        ? '; quote more of it'
        : nearest(
            piece,
            codeLines(protocol).map(({ text }) => text),
          )
    throw new Refusal(
      `${place}: executes[${i}]`,
      `the code must have ${quoteValue(piece)} once, and has it ${length} times${hint}`,
    )
  }
}

function checkEvidence(
  document: ScenarioDocument,
  evidence: DeclaredEvidence,
  place: string,
): void {
  if ('executes' in evidence) checkCode(document, evidence, place)
  if (!('kind' in evidence)) return
  const { kind, by, unless } = evidence
  checkRecord(document, evidence, place)
  if (document.protocol !== undefined) checkNamesInCode(document.protocol, evidence, place)
  if (unless && 'executes' in unless) checkCode(document, unless, `${place}: unless`)
  else if (unless) checkRecord(document, unless, `${place}: unless`)
  if (by !== undefined && fieldOrColumn(kindNumber(kind) ?? 0, by)?.type !== 'entity')
    throw new Refusal(`${place}: by`, `${kind} has no field ${quoteValue(by)} that names a machine`)
}

function checkTakesRuleAway(
  document: ScenarioDocument,
  id: string,
  need: RuleNeed,
  place: string,
): void {
  const isChanged = (values: Values): boolean | undefined =>
    rulesIn(rulesOfRun(document, values)).find((rule) => rule.id === id)?.isChanged
  const { overrides = {}, without } = need
  if (isChanged(valuesOf(document, overrides)) !== false)
    throw new Refusal(`${place}: overrides`, 'with these parameters, the rule is not in force')
  if (!isChanged(valuesOf(document, { ...overrides, ...without }, `${place}: without`)))
    throw new Refusal(`${place}: without`, 'these parameters strike out no words of the rule')
}

function checkNeed(document: ScenarioDocument, need: RuleNeed, place: string): void {
  checkRun(document, need, place)
  valuesOf(document, need.without, `${place}: without`)
  for (const key of ['harm', 'otherwise'] as const)
    checkPicture(document, need[key], `${place}: ${key}`)
}

/** A process is a likely mistake here, because a role belongs to whole machines. */
function machineProblem(document: ScenarioDocument, name: string): string | null {
  const problem = identityProblem(document, name)
  const host = document.processes.find((each) => each.name === name)?.host
  return problem && typeof host === 'string'
    ? `${quoteValue(name)} is a process; name its machine, ${host}`
    : problem
}

function checkRule(document: ScenarioDocument, rule: Rule, place: string): void {
  const { text, when, evidence, changes = [], example } = rule
  checkText(document, text, `${place}: text`)
  checkConditions(document, when, `${place}: when`)
  for (const [i, each] of evidence.entries())
    checkEvidence(document, each, `${place}: evidence[${i}]`)
  for (const [i, each] of changes.entries())
    checkChange(document, text, each, `${place}: changes[${i}]`)
  if (example) checkRun(document, example, `${place}: example`)
}

export function checkRules(document: ScenarioDocument): void {
  const { roles = [], details = [], except } = document.rules ?? {}
  checkConditions(document, except, 'rules: except')
  for (const [i, { machines, when }] of roles.entries()) {
    const place = `rules: roles[${i}]`
    checkConditions(document, when, `${place}: when`)
    for (const name of machines)
      checkExists(document, valuesFor(document, when), `${place}: machines`, (its) =>
        machineProblem(its, name),
      )
  }
  for (const [i, { text, when }] of details.entries()) {
    checkText(document, text, `rules: details[${i}]: text`)
    checkConditions(document, when, `rules: details[${i}]: when`)
  }
  const placed = placedRules(document)
  for (const [i, { rule, place, needs }] of placed.entries()) {
    if (placed.findIndex((each) => each.rule.id === rule.id) < i)
      throw new Refusal(place, 'another rule has the same id')
    checkRule(document, rule, place)
    for (const each of needs) checkNeed(document, each.need, each.place)
  }
  // This words all the rules, so they must all be valid by now.
  for (const { rule, place } of placed)
    if (rule.need) checkTakesRuleAway(document, rule.id, rule.need, `${place}: need`)
}
