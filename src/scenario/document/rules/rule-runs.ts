/** The runs behind a rule's “Show it happen” and “Why is it needed?”. */
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { defaultInputs } from '../default-inputs.ts'
import type { ScenarioDocument, StoryStep } from '../document.ts'
import type { ProtocolRules, Rule, RuleEnding, RuleNeed, RuleRun } from '../schema/rule-schema.ts'
import { namedInputs, runKey } from '../story/pictures.ts'

export interface NeedRun extends RuleEnding {
  readonly inputs: RunInputs
}

/** Two runs with the same faults. */
export interface Need {
  /** The rule's id. */
  readonly rule: string
  readonly scene: string | undefined
  readonly figure: string | undefined
  readonly without: NeedRun
  readonly with: NeedRun
}

export const declaredRules = ({ rules }: Pick<ScenarioDocument, 'rules'>): Rule[] =>
  rules?.roles.flatMap((role) => role.rules) ?? []

export function inputsOf(document: ScenarioDocument, run: RuleRun = {}): RunInputs {
  const defaults = defaultInputs(document)
  const { overrides = {}, seed = defaults.seed, interventions = [] } = run
  return { ...defaults, parameters: overrides, seed, interventions }
}

/** The step that shows the rules. */
export const rulesStep = ({ story }: ScenarioDocument): StoryStep | undefined =>
  story.find(({ figures }) => figures?.includes(RULES_FIGURE))

/** The figure that takes the machines' place in a demonstration: the need's own, or else that of the step with the rules. */
export const demonstrationFigure = (document: ScenarioDocument, need?: Need): string | undefined =>
  need?.figure ?? rulesStep(document)?.figures?.find((name) => name !== RULES_FIGURE)

/** A run in which the rule with this id is followed. */
export function exampleOf(document: ScenarioDocument, id: string): RunInputs {
  const example = declaredRules(document).find((rule) => rule.id === id)?.example
  const run = rulesStep(document)?.run
  return example || run === undefined ? inputsOf(document, example) : namedInputs(document, run)
}

function withRuns(document: ScenarioDocument, rule: string, need: RuleNeed): Need {
  const inputs = inputsOf(document, need)
  const parameters = { ...inputs.parameters, ...need.without }
  return {
    rule,
    scene: need.scene,
    figure: need.figure,
    without: { ...need.harm, inputs: { ...inputs, parameters } },
    with: { ...need.otherwise, inputs },
  }
}

export const needsOf = (document: ScenarioDocument): Need[] =>
  declaredRules(document).flatMap(({ id, need }) => (need ? withRuns(document, id, need) : []))

/** The rule's need, or the former one to which the run `shown` belongs, because a link keeps its run. */
export function needOf(
  document: ScenarioDocument,
  id: string,
  shown?: RunInputs | null,
): Need | undefined {
  const { need, formerNeeds = [] } = declaredRules(document).find((rule) => rule.id === id) ?? {}
  const needs = [need ?? [], formerNeeds].flat().map((each) => withRuns(document, id, each))
  const key = shown && runKey(document, shown)
  const isShown = ({ inputs }: NeedRun): boolean => runKey(document, inputs) === key
  return needs.find((each) => isShown(each.without) || isShown(each.with)) ?? needs[0]
}

/** For a copy of the scenario with another story, which lacks the step whose run is the usual example. */
export function withExamples(document: ScenarioDocument, rules: ProtocolRules): ProtocolRules {
  const withExample = (rule: Rule): Rule => {
    const { parameters: overrides, seed, interventions } = exampleOf(document, rule.id)
    return { ...rule, example: { overrides, seed, interventions } }
  }
  const roles = rules.roles.map((role) => ({ ...role, rules: role.rules.map(withExample) }))
  return { ...rules, roles }
}

/** For a copy of the scenario with other defaults or faults, in which these runs would differ. */
export const withoutRuns = (rules: ProtocolRules): ProtocolRules => ({
  ...rules,
  roles: rules.roles.map((role) => ({
    ...role,
    rules: role.rules.map(({ example, need, formerNeeds, ...rule }) => rule),
  })),
})
