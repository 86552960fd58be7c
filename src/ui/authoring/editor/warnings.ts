/** The likely mistakes in a valid scenario and its run. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { hasEndedNormally } from '../../../explanation/warnings/lesson.ts'
import { runsForWarnings, scenarioWarnings } from '../../../explanation/warnings/scenario.ts'
import { scriptWarnings } from '../../../scenario/document/script/script-warnings.ts'
import { runKey, runOfStep } from '../../../scenario/document/story/pictures.ts'
import { gatewayWarnings } from '../../../scenario/document/validate/gateway-warnings.ts'
import { sliderWarnings } from '../../../scenario/document/validate/slider-warnings.ts'
import type { UpgradedScenario } from '../../../scenario/upgrade/scenario.ts'
import { interventionName, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { stepOfPicture } from '../../drawing/picture/composition.ts'
import { loadLessonModel } from '../../drawing/picture/load-model.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { isProtocolTab } from '../../store/pictures/protocol-tabs.ts'
import { figuresOfTab } from '../../store/pictures/tab.ts'
import { storyOf } from '../../store/story/steps.ts'
import { highlightProblem } from '../../views/timeline/unmatched-highlights.ts'
import { endedWords } from '../../views/transport/end-reason.ts'
import { type Problem, problemAt, scriptFailures } from './problem.ts'

type Shown = Pick<AppState, 'run' | 'inputs' | 'storySteps' | 'named' | 'main'> & UpgradedScenario

export function warningsOf(text: string, state: Shown): readonly Problem[] {
  const { run, storySteps } = state
  if (!run?.summary) return []
  const { summary, interventions = [], given } = run
  const warn = (place: string, sentence: string): Problem =>
    problemAt(text, place, sentence, 'warning')
  const steps = storyOf(state)
    .filter(
      (step, i) =>
        storySteps[i] === null && runOfStep(state.document, step) === (state.named ?? null),
    )
    .map(({ id }) => warn(`story "${id}": at`, 'This step does not occur: no event matches it.'))
  const faults = interventions
    .slice(0, given)
    .filter((fault) => summary.didNotApply.includes(interventionName(fault)))
    .map(({ target }) => warn('interventions', `The fault on “${target}” has no effect.`))
  const unanswered = summary.unanswered?.length ? [warn('until', `${endedWords(summary)}.`)] : []
  const mistakes = [
    ...scriptWarnings(state.document),
    ...gatewayWarnings(state.document, run.inputs.parameters),
    ...sliderWarnings(state.document),
    ...(state.ignored ?? []),
    ...(summary.warnings ?? []),
  ].map(({ place, says }) => warn(place, says))
  return [
    ...scriptFailures(text, summary, 'warning'),
    ...mistakes,
    ...steps,
    ...faults,
    ...unanswered,
  ]
}

export async function highlightWarnings(text: string, state: Shown): Promise<readonly Problem[]> {
  const { run, storySteps, document } = state
  const story = storyOf(state)
  if (!run?.summary || !story.some(({ highlight }) => highlight)) return []
  const model = await loadLessonModel(run)
  return story.flatMap((step, i) => {
    const [{ id, tab = 'diagram' }, to] = [step, storySteps[i]]
    const ofTab = isProtocolTab(tab) && { figures: figuresOfTab(state, tab) }
    const problem =
      to && highlightProblem(model, { ...stepOfPicture(document, step, run, to), ...ofTab }, tab)
    return problem ? problemAt(text, `story "${id}": highlight`, problem, 'warning') : []
  })
}

/** The mistakes in the stage, the ties, the cases and the rules. `simulate` gives null for a run that fails or is no longer wanted. */
export async function nameWarnings(
  text: string,
  { document, run: shown }: Pick<Shown, 'document' | 'run'>,
  simulate: (inputs: RunInputs) => Promise<RunView | null>,
): Promise<readonly Problem[]> {
  const hasStage = shown?.setup.stage !== undefined
  const models = new Map<string, LessonModel>()
  for (const [key, inputs] of runsForWarnings(document, hasStage)) {
    const run = shown && runKey(document, shown.inputs) === key ? shown : await simulate(inputs)
    if (!run?.summary || !hasEndedNormally(run.summary)) break
    models.set(key, await loadLessonModel(run))
  }
  return scenarioWarnings(document, hasStage, models).map(({ place, says }) =>
    problemAt(text, place, says, 'warning'),
  )
}
