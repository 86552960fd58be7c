/** The rules that nobody follows, and the names in rules and demonstrations that match nothing in their runs. */

import { withoutNote } from '../../analysis/lesson/message-fields.ts'
import type { Item, LessonModel } from '../../analysis/lesson/model.ts'
import { followingsOf, matchesOf } from '../../analysis/rules/followings.ts'
import { rangeStart } from '../../analysis/story/story-steps.ts'
import { nearest } from '../../base/nearest.ts'
import type { ScenarioDocument, StoryStep } from '../../scenario/document/document.ts'
import { machinesOf } from '../../scenario/document/machines.ts'
import { either, quoteValue } from '../../scenario/document/refusal.ts'
import { placedRules, type RuleInFile } from '../../scenario/document/rules/rule-places.ts'
import { exampleOf, inputsOf } from '../../scenario/document/rules/rule-runs.ts'
import type { RuleEnding, RuleNeed } from '../../scenario/document/schema/rule-schema.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { type Picture, stepPicture } from '../../scenario/document/story/pictures.ts'
import { lacksOriginalRuns } from '../../scenario/document/with-session.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { RULES_FIGURE, rulesIn } from '../../simulation/trace/run-rules.ts'
import type { Warning } from '../../simulation/trace/setup.ts'
import { inputsToInspect } from './lesson.ts'
import { describeUnmatched, matchesAny } from './unmatched.ts'

/** Null for a run that fails or is cut short. */
export type ModelOf = (inputs: RunInputs) => LessonModel | null

type NamedEvidence = { readonly message: string } | { readonly decides: string }

const COMMON_FIGURES = ['sequence', 'topology']

function figureWarnings(
  model: LessonModel,
  picture: Pick<Picture, 'figure' | 'figures'>,
  place: string,
): Warning[] {
  const known = [...COMMON_FIGURES, ...model.figures.keys()]
  return (['figure', 'figures'] as const).flatMap((key) =>
    [picture[key] ?? []]
      .flat()
      .filter((name) => !known.includes(name) && !name.startsWith('plot:'))
      .map((name) =>
        describeUnmatched(
          `${place}: ${key}`,
          'There is no figure',
          name,
          name === 'rules' ? [RULES_FIGURE] : known,
        ),
      ),
  )
}

const endingWarnings = (model: LessonModel, ending: RuleEnding, place: string): Warning[] => [
  ...(['at', 'from', 'historyFrom'] as const)
    .filter((key) => ending[key] && !rangeStart(model.trace, ending[key]))
    .map((key) => ({ place: `${place}: ${key}`, says: 'This event does not occur.' })),
  ...figureWarnings(model, ending, place),
]

/** A message or a decision may come only after a fault, so it is enough that the scenario's code has its words. */
function mayOccur(document: ScenarioDocument, name: string, isNearMiss: boolean): boolean {
  const { protocol = '', protocolDisplay, processes } = document
  // The code of the library's programs is not at hand, so there only a near miss is a likely mistake.
  if (processes.some(({ program }) => program !== 'script')) return !isNearMiss
  const wordsOf = (text: string): string[] => text.match(/\p{L}+/gu) ?? []
  const code = wordsOf(
    [protocol, protocol.toUpperCase(), protocolDisplay, JSON.stringify(processes)].join(' '),
  )
  return wordsOf(name).every((word) => code.includes(word))
}

/** Evidence may omit a message's arguments, but no other part of its label. */
const suggestionFor = (item: Item): string =>
  item.note?.startsWith('(') ? withoutNote(item) : item.label

function nameWarnings(
  document: ScenarioDocument,
  models: readonly LessonModel[],
  evidence: NamedEvidence,
  place: string,
  isFollowed = true,
): Warning[] {
  if (models.some((model) => matchesOf(model, evidence).length > 0)) return []
  const labelsIn = ({ unfolded }: LessonModel): string[] =>
    unfolded.all.flatMap((item) => (item.type === 'message' ? suggestionFor(item) : []))
  const actsIn = (model: LessonModel): string[] => model.work().decisions.map(({ act }) => act)
  const [lack, name, known] =
    'message' in evidence
      ? ['No machine sends a message', evidence.message, models.flatMap(labelsIn)]
      : ['No machine states the decision', evidence.decides, models.flatMap(actsIn)]
  // Different decisions often have similar words, as “sends” and “resends” do.
  const isNearMiss = 'message' in evidence && nearest(name, known) !== ''
  return isFollowed && mayOccur(document, name, isNearMiss)
    ? []
    : [describeUnmatched(place, lack, name, known)]
}

function whyUnfollowed(example: LessonModel, id: string): string {
  const evidence = rulesIn(example.setup.rules).find((rule) => rule.id === id)?.evidence ?? []
  const others = evidence
    .flatMap((each) => matchesOf(example, each))
    .flatMap(({ host }) => (host === NONE ? [] : example.trace.nameOf(host)))
  return others.length > 0
    ? `No machine of its role follows this rule. Its evidence occurs only on ${either([...new Set(others)])}.`
    : 'No machine follows this rule in the run of “Show it happen”. Correct its evidence, or give it an “example” in which it is followed.'
}

function evidenceWarnings(
  document: ScenarioDocument,
  models: readonly LessonModel[],
  example: LessonModel,
  { rule, place }: RuleInFile,
): Warning[] {
  const { id, evidence, sends = [] } = rule
  const isFollowed = followingsOf(example).some((each) => each.rule === id)
  const ofEvidence = evidence.flatMap((each, i) =>
    'message' in each || 'decides' in each
      ? nameWarnings(document, models, each, `${place}: evidence[${i}]`, isFollowed)
      : [],
  )
  return [
    ...(isFollowed || ofEvidence.length > 0
      ? ofEvidence
      : [{ place, says: whyUnfollowed(example, id) }]),
    ...sends.flatMap((message) => nameWarnings(document, models, { message }, `${place}: sends`)),
  ]
}

function machineWarnings(
  { rules, hosts }: ScenarioDocument,
  models: readonly LessonModel[],
): Warning[] {
  const known = [...hosts, ...models.flatMap(({ setup }) => setup.hosts)].map(({ name }) => name)
  return (rules?.roles ?? []).flatMap(({ machines }, i) =>
    machines
      .filter((name) => !matchesAny(name, known) && !machinesOf(hosts)(name))
      .map((name) => {
        const owner = known.find((each) => name.startsWith(`${each}.`))
        return describeUnmatched(
          `rules: roles[${i}]: machines`,
          'There is no machine',
          name,
          owner ? [owner] : known,
        )
      }),
  )
}

/** Without the rule, and then with it. */
const runsOfNeed = (document: ScenarioDocument, need: RuleNeed): RunInputs[] => [
  inputsOf(document, { ...need, overrides: { ...need.overrides, ...need.without } }),
  inputsOf(document, need),
]

const stepsWithFigures = (document: ScenarioDocument): { step: StoryStep; inputs: RunInputs }[] =>
  activeSteps(document, {})
    .filter(({ figure, figures }) => figure ?? figures)
    .map((step) => ({ step, inputs: inputsToInspect(document, stepPicture(document, step).run) }))

/** The runs that `ruleWarnings` reads. */
export function runsOfRules(document: ScenarioDocument): RunInputs[] {
  if (!document.rules) return []
  return [
    ...placedRules(document).flatMap(({ rule, needs }) => [
      exampleOf(document, rule.id),
      ...needs.flatMap(({ need }) => runsOfNeed(document, need)),
    ]),
    ...stepsWithFigures(document).map(({ inputs }) => inputs),
  ]
}

export function ruleWarnings(document: ScenarioDocument, modelOf: ModelOf): Warning[] {
  if (!document.rules) return []
  const runs = new Set(runsOfRules(document).map(modelOf))
  const models = [...runs].filter((model) => model !== null)
  const rules = placedRules(document)
  const isCopy = lacksOriginalRuns(document)
  const ofRules = rules.flatMap((each) => {
    if (isCopy && !each.rule.example) return []
    const example = modelOf(exampleOf(document, each.rule.id))
    return example ? evidenceWarnings(document, models, example, each) : []
  })
  const ofNeeds = rules
    .flatMap(({ needs }) => needs)
    .flatMap(({ need, place }) => {
      const [harmed, spared] = runsOfNeed(document, need).map(modelOf)
      return [
        ...(harmed ? figureWarnings(harmed, need, place) : []),
        ...(harmed ? endingWarnings(harmed, need.harm, `${place}: harm`) : []),
        ...(spared ? endingWarnings(spared, need.otherwise, `${place}: otherwise`) : []),
      ]
    })
  const ofSteps = stepsWithFigures(document).flatMap(({ step, inputs }) => {
    const model = modelOf(inputs)
    return model ? figureWarnings(model, step, `story ${quoteValue(step.id)}`) : []
  })
  const ofRoles = isCopy || runs.has(null) ? [] : machineWarnings(document, models)
  return [...ofRoles, ...ofRules, ...ofNeeds, ...ofSteps]
}
