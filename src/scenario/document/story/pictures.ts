/** The run and the picture of each page of a lesson. See "Composing a picture" in docs/writing-a-scenario.md. */

import { interventionName, type RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { defaultInputs } from '../default-inputs.ts'
import type { Prediction, ScenarioDocument, StoryStep } from '../document.ts'
import { horizonOf } from '../horizon.ts'
import { changedParameters } from '../parameters.ts'
import { activeSteps } from './active-steps.ts'

export type Picture = Pick<
  StoryStep,
  | 'run'
  | 'at'
  | 'from'
  | 'historyFrom'
  | 'ties'
  | 'tab'
  | 'figure'
  | 'figures'
  | 'highlight'
  | 'look'
  | 'show'
  | 'waits'
  | 'inside'
  | 'compare'
  | 'invariants'
>

export type PicturePart = NonNullable<StoryStep['onPhone']>

export type NamedWait = NonNullable<Picture['waits']>[number]

/** What a link calls the last page of a lesson, if that has a picture of its own. */
export const TAKEAWAY = 'lesson-takeaway'

/** The id of the step's named run; null for the main run, which has the user's parameters. */
export function runOfStep(
  document: ScenarioDocument,
  step: Pick<StoryStep, 'run' | 'ask'>,
): string | null {
  return step.run ?? document.predictions.find(({ id }) => id === step.ask)?.run ?? null
}

export function namedInputs(document: ScenarioDocument, id: string): RunInputs {
  const defaults = defaultInputs(document)
  const run = document.runs?.find((each) => each.id === id)
  return {
    ...defaults,
    parameters: run?.overrides ?? {},
    seed: run?.seed ?? defaults.seed,
    interventions: run?.interventions ?? [],
    ...horizonOf(run),
  }
}

export const hasTeachersSteps = ({ story, storyOrder }: ScenarioDocument): boolean =>
  storyOrder === 'listed' && story.some(({ id }) => /^step-\d+$/.test(id))

/** The instants of the steps that show one run; the other steps have none. */
export function placesIn(
  document: ScenarioDocument,
  story: readonly StoryStep[],
  run: string | null = null,
): {
  readonly at: StoryStep['at'] | null
  readonly isKept?: boolean
  readonly orAtStart?: boolean | undefined
}[] {
  const isKept = hasTeachersSteps(document)
  return story.map((step) => {
    const { at, orAtStart } = step
    return runOfStep(document, step) === run ? { at, orAtStart, isKept } : { at: null, isKept }
  })
}

/** The steps that show the main run with these parameters. */
export const mainSteps = (
  document: ScenarioDocument,
  parameters: RunInputs['parameters'],
): StoryStep[] =>
  activeSteps(document, parameters).filter((step) => runOfStep(document, step) === null)

/** The steps of a composed lesson are shown in the order in which they are listed. */
export const isComposed = (document: ScenarioDocument | null | undefined): boolean =>
  document?.story.some(
    (step) => step.from || step.historyFrom || runOfStep(document, step) !== null,
  ) ?? false

export function stepPicture(document: ScenarioDocument, step: StoryStep): Picture {
  const run = runOfStep(document, step)
  return run === null ? step : { ...step, run }
}

/** Whether the author has marked the correct choice, so that no run decides it. */
export const isPlain = ({ metric, variable, invariant }: Prediction): boolean =>
  (metric ?? variable ?? invariant) === undefined

/** Whether revealing the answer leaves the picture as it is. */
export const playsNothing = (question: Prediction): boolean =>
  isPlain(question) &&
  !(question.reveal || question.overrides || question.interventions || question.untilMs)

/** An answer plays on from its question, whose picture it keeps unless it names another. */
export function answerPicture(
  document: ScenarioDocument,
  step: StoryStep,
  question: Prediction,
): Picture {
  if (playsNothing(question)) return stepPicture(document, step)
  const reveal: NonNullable<Prediction['reveal']> = question.reveal ?? { to: { kind: 'runEnd' } }
  const { to, from, ...own } = reveal
  const figures = own.figures ?? (own.figure ? [own.figure] : figuresOf(document, step))
  const answer = { highlight: [], ...own, figures, at: to, ...(step.tab && { tab: step.tab }) }
  // Otherwise the answer may lie in another run, and `from` only says where playback begins.
  if (question.run === undefined) return answer
  const { look, ties, ...asked } = stepPicture(document, step)
  return { ...asked, ...answer, ...(from ? { from } : {}) }
}

export function takeawayPicture(document: ScenarioDocument): Picture | null {
  const picture = document.takeaway?.picture
  if (typeof picture !== 'string') return picture ?? null
  const step = document.story.find(({ id }) => id === picture)
  if (!step) return null
  const question = document.predictions.find(({ id }) => id === step.ask)
  return question ? answerPicture(document, step, question) : stepPicture(document, step)
}

export function figuresOf(
  document: ScenarioDocument,
  picture: Pick<Picture, 'figure' | 'figures'> | null | undefined,
): readonly string[] {
  return picture?.figures ?? [picture?.figure ?? document.view?.figure ?? []].flat()
}

/** The machines that any page of the picture's run has cards for. Each keeps its place on all of these pages. */
export function machinesOfRun(document: ScenarioDocument, { run }: Picture): string[] {
  const pictures = document.story.flatMap((step) => {
    const question = document.predictions.find(({ id }) => id === step.ask)
    const answer = question?.run ? answerPicture(document, step, question) : []
    return [stepPicture(document, step)].concat(answer)
  })
  return [...pictures, takeawayPicture(document)]
    .filter((each) => each && each.run === run && each.show?.cards !== false)
    .filter((each) => figuresOf(document, each).join() !== 'topology')
    .flatMap((each) => each?.show?.machines ?? '*')
}

/** The second run's own picture. */
export function comparedPicture(picture: Picture): Picture | null {
  const { compare, run, figure, figures, show, waits } = picture
  if (!compare) return null
  const shared = Object.entries({ run, figure, figures, show, waits }).filter(([, value]) => value)
  return { ...Object.fromEntries(shared), ...compare }
}

/** Equal for inputs that give the same run. */
export function runKey(
  document: ScenarioDocument,
  { seed, parameters, interventions, horizonNs }: RunInputs,
): string {
  const changed = Object.entries(changedParameters(document, parameters)).sort()
  const faults = interventions.map((each) => [interventionName(each), each.amount, each.text])
  return JSON.stringify([seed, changed, faults, ...(horizonNs === undefined ? [] : [horizonNs])])
}

/** Whether the inputs are those of a named run, apart from the user's faults and parameters. */
export function extendsRun(document: ScenarioDocument, inputs: RunInputs, id: string): boolean {
  const named = namedInputs(document, id)
  const given = named.interventions.map(interventionName)
  const interventions = inputs.interventions.filter((fault) =>
    given.includes(interventionName(fault)),
  )
  return (
    runKey(document, { ...named, seed: inputs.seed, interventions }) === runKey(document, named)
  )
}

/**
 * The named run that a link's inputs stand for. A run without faults is the main run if that has steps, unless the
 * link names a step of a named run.
 */
export function namedRunOf(
  document: ScenarioDocument,
  inputs: RunInputs,
  hint?: string | null,
): string | null {
  const key = runKey(document, inputs)
  const isIt = (id: string): boolean => runKey(document, namedInputs(document, id)) === key
  if (hint === null || (hint && extendsRun(document, inputs, hint))) return hint
  const used = document.story.map((step) => runOfStep(document, step))
  if (used.includes(null) && inputs.interventions.length === 0) return null
  return used.find((id) => id !== null && isIt(id)) ?? null
}
