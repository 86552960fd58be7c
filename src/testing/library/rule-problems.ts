/** A protocol's rules describe its model a second time. These functions say where the two disagree. */
import { isDeepStrictEqual } from 'node:util'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { followingsOf, sendingsOf } from '../../analysis/rules/followings.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { Mutation } from '../../scenario/document/library-entry.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import {
  declaredRules,
  exampleOf,
  type Need,
  type NeedRun,
  needsOf,
} from '../../scenario/document/rules/rule-runs.ts'
import { rulesOfRun } from '../../scenario/document/rules/rule-wording.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { type RunRule, rulesIn } from '../../simulation/trace/run-rules.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { cachedTrial } from './cached-runs.ts'

/** A need may have more faults only if the lesson has shown that run. */
const FAULTS_MAX = 2
/** The interventions that are no faults. */
const HARMLESS = ['call', 'type', 'heal']

const modelOf = (document: ScenarioDocument, inputs: RunInputs): Promise<LessonModel> =>
  loadLessonModel(cachedTrial(document, inputs))

/** The lesson's named runs, and those of its rules. */
export const writtenRuns = (document: ScenarioDocument): RunInputs[] => [
  ...(document.runs ?? []).map(({ id }) => namedInputs(document, id)),
  ...declaredRules(document).map(({ id }) => exampleOf(document, id)),
  ...needsOf(document).flatMap((need) => [need.without.inputs, need.with.inputs]),
]

/** Each is a written run with a lost message, and a crash or a restart just after something that is drawn. */
export async function randomRuns(document: ScenarioDocument, count: number): Promise<RunInputs[]> {
  const random = new RandomStream(1, `rules of ${document.id}`)
  const pick = <T>(choices: readonly T[]): T => choices[random.below(choices.length)] as T
  const runs: RunInputs[] = []
  while (runs.length < count) {
    const inputs = pick(writtenRuns(document))
    const { trace, unfolded, setup } = await modelOf(document, inputs)
    const messages = unfolded.all.filter(({ type }) => type === 'message')
    // A lesson on one machine has no message to lose.
    const early = (messages.length > 0 ? messages : unfolded.all).slice(0, 40)
    const losses: Intervention[] =
      messages.length > 0
        ? [{ time: 0, action: 'lose', target: trace.nameOf(pick(early).entity) }]
        : []
    const faults: Intervention[] = [
      ...losses,
      {
        time: trace.time(pick(early).at) + 1,
        action: pick(['crash', 'reboot', 'reboot'] as const),
        target: pick(setup.hosts).name,
      },
    ]
    const interventions = [...inputs.interventions, ...faults].sort((a, b) => a.time - b.time)
    runs.push({ ...inputs, interventions })
  }
  return runs
}

export async function unfollowedRules(document: ScenarioDocument): Promise<string[]> {
  const unfollowed: string[] = []
  for (const { id } of declaredRules(document)) {
    const model = await modelOf(document, exampleOf(document, id))
    if (!followingsOf(model).some(({ rule }) => rule === id)) unfollowed.push(id)
  }
  return unfollowed
}

/** The messages that the rules name, and that a machine sends without having followed such a rule since its last crash. */
function unexplainedIn(model: LessonModel): string[] {
  const { trace, setup, outages } = model
  const rules = rulesIn(setup.rules)
  return [...new Set(rules.flatMap(({ sends }) => sends))].flatMap((label) => {
    const naming = rules.filter(({ sends }) => sends.includes(label)).map(({ id }) => id)
    const followings = followingsOf(model).filter(({ rule }) => naming.includes(rule))
    return sendingsOf(model, label).flatMap(({ record, host }) => {
      const crash = outages.findLast((each) => each.host === host && each.at < record)?.at ?? -1
      const isExplained = followings.some(
        (each) => each.host === host && crash < each.record && each.record <= record,
      )
      return isExplained ? [] : `${trace.nameOf(host)} sends ${label} at ${trace.time(record)} ns`
    })
  })
}

export async function unexplainedMessages(
  document: ScenarioDocument,
  runs: readonly RunInputs[],
): Promise<string[]> {
  const problems: string[] = []
  for (const inputs of runs) {
    const { parameters, seed, interventions } = inputs
    const name = JSON.stringify([parameters, seed, interventions.map(formatIntervention)])
    const [first] = unexplainedIn(await modelOf(document, inputs))
    if (first) problems.push(`${first} of ${name}`)
  }
  return problems
}

/** A label that no run has would make the test of its messages pass without testing anything. */
export async function labelProblems(document: ScenarioDocument): Promise<string[]> {
  const models = await Promise.all(writtenRuns(document).map((each) => modelOf(document, each)))
  const tonesOf = (label: string): string[] =>
    models.flatMap((model) => sendingsOf(model, label).map(({ tone }) => tone))
  const unsent = declaredRules(document)
    .flatMap(({ sends = [] }) => sends)
    .filter((label) => tonesOf(label).length === 0)
  const miscoloured = Object.entries(document.rules?.tones ?? {}).filter(
    ([name, tone]) => ![...tonesOf(name), ...tonesOf(`${name} *`)].includes(tone),
  )
  return [
    ...unsent.map((label) => `no run sends ${label}`),
    ...miscoloured.map(([name, tone]) => `no run draws ${name} in the tone ${tone}`),
  ]
}

/** The mutants that parameters select, but that leave all rules as they are. */
export function unstatedMutants(
  document: ScenarioDocument,
  mutants: readonly Mutation[],
): string[] {
  return mutants.flatMap(({ fix, parameters, args, kernel, network }) => {
    if (!parameters || args || kernel || network) return []
    const rules = rulesOfRun(document, valuesOf(document, parameters))
    return rules?.note || rulesIn(rules).some(({ isChanged }) => isChanged) ? [] : fix
  })
}

const rulesOf = (document: ScenarioDocument, { inputs }: NeedRun): RunRule[] =>
  rulesIn(rulesOfRun(document, valuesOf(document, inputs.parameters)))

/** The words of rules before any are struck out or written in. */
const wholeText = (rules: readonly RunRule[]): string =>
  rules
    .map(({ pieces }) => pieces.flatMap(({ text, isAdded }) => (isAdded ? [] : text)).join(''))
    .join('\n')

function problemsOfNeed(document: ScenarioDocument, need: Need): string[] {
  const [without, kept] = [need.without, need.with].map(({ inputs, at }) => {
    const { trace, summary } = cachedTrial(document, inputs)
    const [rest] = stepCursors(trace, [{ at }])
    const violations = summary.violations.map(({ check, time }) => ({ check, time }))
    return { rest, violations, didNotApply: summary.didNotApply }
  })
  const harms = without.violations.filter(
    ({ check }) => !kept.violations.some((each) => each.check === check),
  )
  const { interventions } = need.with.inputs
  const faults = interventions.filter(({ action }) => !HARMLESS.includes(action))
  const isKnownRun = document.runs?.some((run) =>
    isDeepStrictEqual(run.interventions, interventions),
  )
  const [remaining, all] = [rulesOf(document, need.without), rulesOf(document, need.with)]
  const numberIn = (rules: RunRule[]) => rules.find(({ id }) => id === need.rule)?.number
  const problems = {
    'its rule has another number in each run': numberIn(remaining) !== numberIn(all),
    'it has more than two faults': faults.length > FAULTS_MAX && !isKnownRun,
    'its runs’ rules differ in words that are not struck out':
      wholeText(remaining) !== wholeText(all),
    'a fault does not apply': without.didNotApply.length > 0,
    'a run lacks the event at which it rests': !without.rest || !kept.rest,
    'no check fails only without the rule': harms.length === 0,
    'it rests before the harm':
      harms.length > 0 && harms.every(({ time }) => time > (without.rest?.time ?? time)),
  }
  return Object.entries(problems).flatMap(([words, has]) => (has ? `${need.rule}: ${words}` : []))
}

export const needProblems = (document: ScenarioDocument): string[] =>
  needsOf(document).flatMap((need) => problemsOfNeed(document, need))
