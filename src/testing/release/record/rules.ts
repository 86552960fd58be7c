/** Records the rules' numbers, teachers' highlights of them, their demonstrations, and who follows them in a saved file. */
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { changedParameters, valuesOf } from '../../../scenario/document/parameters.ts'
import { declaredRules, exampleOf, needsOf } from '../../../scenario/document/rules/rule-runs.ts'
import { rulesOfRun } from '../../../scenario/document/rules/rule-wording.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import type { Demonstration } from '../../../sharing/links/state.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { RULES_FIGURE, ruleHighlight, rulesIn } from '../../../simulation/trace/run-rules.ts'
import { demonstrate } from '../../../ui/store/changes/demonstration.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { testPage } from '../../page/page.ts'
import { demonstrationFacts, followedIn } from '../rule-facts.ts'
import { openFile } from '../sections.ts'
import { linkTo } from './links.ts'

type Parameters = RunInputs['parameters']

const lessons = library.filter(({ rules }) => rules)

/** Every combination of the parameters that decide which rules are listed. */
function decidingParameters(document: ScenarioDocument): Parameters[] {
  const rules = declaredRules(document)
  const removals = rules.flatMap(({ changes = [] }) => changes.filter(({ correct }) => correct))
  const conditions = [...document.rules.roles, ...rules, ...removals].flatMap(
    ({ when = [] }) => when,
  )
  let combinations: Parameters[] = [{}]
  for (const { key, values, min, max, default: usual } of document.switches) {
    if (!conditions.some((condition) => condition.switch === key)) continue
    const tried = new Set([usual, ...(values?.map(({ value }) => value) ?? [min, max])])
    combinations = combinations.flatMap((each) =>
      [...tried].map((value) => ({ ...each, [key]: value })),
    )
  }
  return combinations.map((each) => changedParameters(document, each))
}

/** The ids in the order of their numbers, and a teacher's lesson and draft whose steps highlight them in turn. */
function numbering(document: ScenarioDocument, parameters: Parameters): object {
  const rules = rulesIn(rulesOfRun(document, valuesOf(document, parameters)))
  const entry = { scenario: document.id, parameters, ids: rules.map(({ id }) => id) }
  if (rules.length === 0) return entry
  const steps = rules.map((rule, i) => ({
    time: i * 1000,
    title: '',
    text: 'Read this rule.',
    highlight: ruleHighlight(rule),
    ...(i % 2 === 0 ? { tab: 'rules' } : { tab: 'diagram', figure: RULES_FIGURE }),
  }))
  const inputs = defaultInputs(document)
  const draft = { title: 'Rule by rule', takeaway: '', steps }
  const run = { switches: parameters, seed: inputs.seed, interventions: [] }
  return {
    ...entry,
    lesson: linkTo(inputs, { annotation: { ...draft, run } }),
    draft: linkTo({ ...inputs, parameters }, { annotation: draft }),
  }
}

export const recordRuleNumbers = (): object[] =>
  lessons.flatMap((lesson) => decidingParameters(lesson).map((each) => numbering(lesson, each)))

const demonstrationsOf = (document: ScenarioDocument): Demonstration[] => [
  ...declaredRules(document).map(({ id }) => ({ rule: id, kind: 'example' })),
  ...needsOf(document).flatMap(({ rule }) => ['without', 'with'].map((kind) => ({ rule, kind }))),
]

export async function recordDemonstrations(): Promise<object[]> {
  const entries = []
  for (const lesson of lessons) {
    const { id: scenario, revision } = lesson
    const { store, state, act, open } = testPage()
    await open(lesson)
    for (const demonstration of demonstrationsOf(lesson)) {
      await act(() => demonstrate(store, demonstration))
      entries.push({ scenario, revision, link: linkOf(state()), ...demonstrationFacts(state()) })
    }
  }
  return entries
}

/** The evidence of these lessons' rules points into their code. Their files are among the release's `scenarios`. */
export async function recordFollowings(): Promise<object[]> {
  const entries = []
  for (const scenario of ['raft-election', 'raft-log']) {
    const file = openFile({ document: libraryDocument(scenario) })
    const examples = declaredRules(file).map(({ id }) => exampleOf(file, id))
    for (const inputs of new Map(examples.map((each) => [runKey(file, each), each])).values())
      entries.push({ scenario, inputs, followed: await followedIn(file, inputs) })
  }
  return entries
}
