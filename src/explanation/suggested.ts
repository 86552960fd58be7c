/** Keeps an outcome that was written for a suggestion away from other experiments, of which it may be false. */
import { stepCursors } from '../analysis/story/story-steps.ts'
import type { StoryStep, Suggestion } from '../scenario/document/document.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import { namedInputs, runKey, runOfStep } from '../scenario/document/story/pictures.ts'
import type { Experiment, ExplainedRun } from './explanation.ts'
import { addedTo } from './faults.ts'

function isTried(
  { document, run }: Experiment,
  baseline: ExplainedRun,
  step: StoryStep | undefined,
  suggestion: Suggestion,
): boolean {
  if ('scene' in suggestion) return false
  const added = addedTo(baseline, run)
  const set = 'set' in suggestion ? suggestion.set : suggestion.needs
  const [wanted, given] = [{ ...baseline.inputs.parameters, ...set }, run.inputs.parameters].map(
    (each) => valuesOf(document, each),
  )
  if (document.switches.some(({ key }) => wanted?.[key] !== given?.[key])) return false
  if ('set' in suggestion) return added.length === 0
  const { action, target, restartMs, at = step?.at } = suggestion
  const [fault] = added
  if (fault?.action !== action || fault.target !== target) return false
  if (added.length !== (restartMs === undefined ? 1 : 2)) return false
  const reveal = document.predictions?.find(({ id }) => id === step?.ask)?.reveal?.to
  return [at, reveal, ...(step?.formerlyAt ?? [])].some(
    (each) =>
      each &&
      Math.round(stepCursors(baseline.model.trace, [{ at: each }])[0]?.time ?? -1) === fault.time,
  )
}

function isSuggested(experiment: Experiment): boolean {
  const { document, baseline } = experiment
  if (!baseline) return false
  return document.story.some((step) => {
    const named = runOfStep(document, step)
    const isStepsRun =
      !named || runKey(document, namedInputs(document, named)) === runKey(document, baseline.inputs)
    const offered = step.suggestions ?? document.suggestions ?? []
    return isStepsRun && offered.some((each) => isTried(experiment, baseline, step, each))
  })
}

export function withFittingOutcomes(experiment: Experiment): Experiment {
  const { document, challenge } = experiment
  const outcomes = document.outcomes?.filter(
    ({ onlySuggested, title }) => !onlySuggested || title === challenge?.outcome,
  )
  if (!outcomes || outcomes.length === document.outcomes?.length || isSuggested(experiment))
    return experiment
  return { ...experiment, document: { ...document, outcomes } }
}
