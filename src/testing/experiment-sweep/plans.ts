/** Experiments as a user begins them: at a step of a lesson, by a suggestion, or from a link. */
import { isTrue } from '../../analysis/story/facts.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { NS_PER_MS } from '../../base/time-units.ts'
import type { ExplainedRun, ExplanationPicture } from '../../explanation/explanation.ts'
import type { ScenarioDocument, StoryStep, Suggestion } from '../../scenario/document/document.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import {
  namedInputs,
  runKey,
  runOfStep,
  stepPicture,
  TAKEAWAY,
  takeawayPicture,
} from '../../scenario/document/story/pictures.ts'
import { encodeLink } from '../../sharing/links/link.ts'
import { type LinkState, USUAL_VIEW } from '../../sharing/links/state.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { stepOfPicture } from '../../ui/drawing/picture/composition.ts'
import { explainedRun } from '../experiments/experiments.ts'

export interface Place {
  /** The id of the step. */
  readonly page: string | undefined
  /** Whether the step has a run of its own. */
  readonly isNamed: boolean
  readonly baseline: ExplainedRun
  readonly picture: ExplanationPicture
}

export interface Plan extends Place {
  readonly inputs: RunInputs
}

export async function placeOf(
  document: ScenarioDocument,
  step: StoryStep,
): Promise<Place | undefined> {
  const named = runOfStep(document, step)
  const baseline = await explainedRun(document, named ? namedInputs(document, named) : {})
  const [to] = stepCursors(baseline.model.trace, [step])
  if (!to) return undefined
  return {
    page: step.id,
    isNamed: !!named,
    baseline,
    picture: stepOfPicture(document, stepPicture(document, step), baseline.model, to),
  }
}

export const withFaults = (
  { inputs }: ExplainedRun,
  faults: readonly Intervention[],
): RunInputs => ({
  ...inputs,
  interventions: [...inputs.interventions, ...faults].sort((a, b) => a.time - b.time),
})

function suggested({ baseline, picture }: Place, suggestion: Suggestion): RunInputs | null {
  const { inputs, model } = baseline
  if ('set' in suggestion)
    return { ...inputs, parameters: { ...inputs.parameters, ...suggestion.set } }
  if ('scene' in suggestion || suggestion.action === 'type') return null
  const {
    label: _label,
    when: _when,
    notBefore: _step,
    at,
    restartMs,
    needs,
    ...fault
  } = suggestion
  const time = Math.round(((at && stepCursors(model.trace, [{ at }])[0]) || picture.to).time)
  const restart = {
    time: time + (restartMs ?? 0) * NS_PER_MS,
    action: 'reboot',
    target: fault.target,
  }
  return {
    ...withFaults(baseline, [{ time, ...fault }, ...(restartMs === undefined ? [] : [restart])]),
    parameters: { ...inputs.parameters, ...needs },
  }
}

/** Each suggestion at each step that offers it. The document's own are tried at its middle step. */
export async function suggestedPlans(document: ScenarioDocument): Promise<Plan[]> {
  const story = activeSteps(document)
  const plain = story.filter(({ suggestions }) => !suggestions)
  const middle = plain[plain.length >> 1]
  const plans: Plan[] = []
  for (const step of story) {
    const offered = step.suggestions ?? (step === middle ? document.suggestions : undefined) ?? []
    const place = offered.length > 0 ? await placeOf(document, step) : undefined
    for (const suggestion of place ? offered : []) {
      const { model, summary, inputs: usual } = place.baseline
      const facts = {
        trace: model.trace,
        metrics: summary.metrics,
        parameters: valuesOf(document, usual.parameters),
      }
      const inputs =
        (suggestion.when ?? []).every((fact) => isTrue(fact, facts)) && suggested(place, suggestion)
      if (inputs) plans.push({ ...place, inputs })
    }
  }
  return plans
}

/** The values that stay through the steps belong to the baseline, unless they are all that the user has changed. */
export async function linkedPlan(
  document: ScenarioDocument,
  { inputs, step, main, changes = {} }: LinkState,
): Promise<Plan> {
  const page =
    step === TAKEAWAY ? takeawayPicture(document) : document.story.find(({ id }) => id === step)
  const named = page && runOfStep(document, page)
  const usual = named ? namedInputs(document, named) : { ...inputs, ...main, interventions: [] }
  const kept = { ...usual, parameters: { ...usual.parameters, ...changes } }
  const own = named
    ? usual.parameters
    : Object.fromEntries(Object.entries(usual.parameters).filter(([key]) => !(key in changes)))
  const isOnlyValues = runKey(document, kept) === runKey(document, inputs)
  const baseline = await explainedRun(document, isOnlyValues ? { ...usual, parameters: own } : kept)
  const to = page && stepCursors(baseline.model.trace, [page])[0]
  const picture = to
    ? stepOfPicture(document, page, baseline.model, to)
    : { to: { time: baseline.model.trace.simulatedNs, ordinal: -1 } }
  const parameters = { ...baseline.inputs.parameters, ...inputs.parameters }
  return {
    page: step,
    isNamed: !!named,
    baseline,
    picture,
    inputs: { ...inputs, parameters: isOnlyValues || main ? inputs.parameters : parameters },
  }
}

/** Opens the experiment at its step with this number. */
export function linkOf(
  { page, isNamed, baseline, inputs }: Plan,
  experiment: number,
  cursor: Cursor,
): string {
  const { parameters, seed } = baseline.inputs
  const main =
    parameters === inputs.parameters || !page || isNamed ? {} : { main: { parameters, seed } }
  return `#${encodeLink({ inputs, cursor, step: page, experiment, ...main, selection: null, view: USUAL_VIEW }).replace(/^#/, '')}`
}
