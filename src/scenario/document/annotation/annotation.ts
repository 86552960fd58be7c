/** Applies a teacher's annotation to its scenario. The result is an ordinary document. */
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import { defaultInputs } from '../default-inputs.ts'
import type { Comparator, Prediction, ScenarioDocument, StoryStep } from '../document.ts'
import { LIMITS } from '../limits.ts'
import { HOST_LIMITS, type Load, loadDocument } from '../loading/load.ts'
import { orRefused, Refusal } from '../refusal.ts'
import type {
  AnnotatedChallenge,
  AnnotatedQuestion,
  AnnotatedStep,
  Annotation,
} from '../schema/annotation-schema.ts'
import type { Challenge } from '../schema/challenge-schema.ts'
import { withSession } from '../with-session.ts'
import { annotatedInputs, pictureOfStep, runId } from './annotated-runs.ts'
import { tieProblem } from './annotated-ties.ts'

interface TypedTest {
  readonly is: Comparator
  readonly value: string
}

/** A typed value is a number if it looks like one, with a decimal point or comma. */
export function testOf({ is, value }: TypedTest): { is: Comparator; value: number | string } {
  const word = value.trim()
  const digits = /^-?[1-9]\d{0,2}(,\d{3})+$/.test(word) ? word.replaceAll(',', '') : word
  const number = Number(digits.replace(',', '.'))
  return { is, value: word !== '' && Number.isFinite(number) ? number : word }
}

function required(text: string, place: string, what: string): string {
  if (text.trim() === '') throw new Refusal(place, `type ${what}`)
  return text.trim()
}

function checkedTest(typed: TypedTest, place: string): ReturnType<typeof testOf> {
  required(typed.value, place, 'the value to compare the result with')
  const test = testOf(typed)
  if (typeof test.value === 'string' && !['=', '!='].includes(test.is))
    throw new Refusal(place, `“${test.value}” is not a number, so it cannot be less or greater`)
  return test
}

function storyStepOf(step: AnnotatedStep, i: number, steps: readonly AnnotatedStep[]): StoryStep {
  const { title, text, question, tab = 'diagram' } = step
  // A lesson that never leaves the Diagram keeps the student's choice of tab.
  const choosesTabs = steps.some((each) => (each.tab ?? 'diagram') !== 'diagram')
  const note = step.note?.trim()
  const problem = tieProblem(step)
  if (problem) throw new Refusal('', `Step ${i + 1}: ${problem}`)
  return {
    id: `step-${i + 1}`,
    ...pictureOfStep(step),
    ...(choosesTabs && { tab }),
    title: title.trim() || `Step ${i + 1}`,
    // A step may have only its heading, but a scenario's text cannot be empty.
    text: text.trim() || ' ',
    ...(note && { note }),
    ...(question ? { ask: `step-${i + 1}` } : {}),
  }
}

function predictionOf(question: AnnotatedQuestion, time: number, i: number): Prediction {
  const { text, choices, because, correct, until, ...decider } = question
  const { metric } = decider
  const isDecided = Object.keys(decider).length > 0
  const explanation = because.trim() || (metric && `The result of this run: {metric:${metric}}.`)
  if (until !== undefined && until < time)
    throw new Refusal(`Step ${i + 1}`, 'the answer is read before the question is asked')
  return {
    id: `step-${i + 1}`,
    question: required(text, `Step ${i + 1}`, 'the question'),
    ...decider,
    choices: choices.map((choice, j) => {
      const place = `Step ${i + 1}, choice ${j + 1}`
      const own = required(choice.text, place, 'its text')
      if (choices.findIndex((other) => other.text.trim() === own) < j)
        throw new Refusal(place, 'another choice has the same text')
      const feedback = choice.feedback?.trim()
      return {
        text: own,
        ...(isDecided ? { test: checkedTest(choice, place) } : { correct: j === correct }),
        ...(feedback && { feedback }),
      }
    }),
    ...(explanation ? { because: explanation } : {}),
    ...(until === undefined ? {} : { reveal: { to: { ms: until / 1e6 } } }),
  }
}

export function challengeOf(typed: AnnotatedChallenge, seed: number): Challenge {
  const { goal, hint, faults, actions, violates, metric } = typed
  const isForCredit = typed.purpose === 'credit'
  const explanation = isForCredit ? '' : typed.explanation?.trim()
  return {
    id: 'challenge',
    goal: required(goal, 'Challenge', 'the goal'),
    ...(hint.trim() === '' ? {} : { hint: hint.trim() }),
    ...(isForCredit || typed.showMe === false ? { showMe: false } : {}),
    ...(typed.fixesSeed && { seed }),
    ...(explanation && { explanation }),
    budget: { faults, actions },
    ...(violates === undefined
      ? { metWhen: [{ metric, ...checkedTest(typed, 'Challenge') }] }
      : { violates: [violates], ...(typed.orAssumptionFails ? { orAssumptionFails: true } : {}) }),
  }
}

function teachingParts(
  { steps, takeaway, takeawayStep, challenge, runs }: Annotation,
  seed: number,
): Partial<ScenarioDocument> {
  if (challenge) return { story: [], predictions: [], challenges: [challengeOf(challenge, seed)] }
  if (steps.length === 0) throw new Refusal('', 'The lesson has no step yet.')
  const predictions = steps.flatMap(({ question, run, time }, i) =>
    question
      ? { ...predictionOf(question, time, i), ...(run === undefined ? {} : { run: runId(run) }) }
      : [],
  )
  const picture = steps[takeawayStep ?? -1] && { picture: `step-${(takeawayStep ?? 0) + 1}` }
  const extra = steps.flatMap(({ question }, i) => (question ? i + 1 : []))[LIMITS.predictions]
  if (extra)
    throw new Refusal(`Step ${extra}`, `a lesson has at most ${LIMITS.predictions} questions`)
  return {
    story: steps.map(storyStepOf),
    predictions,
    storyOrder: 'listed',
    ...(takeaway.trim() === '' ? {} : { takeaway: { text: takeaway.trim(), ...picture } }),
    ...(runs && {
      runs: runs.map(({ title, switches, ...run }, i) => ({
        id: runId(i),
        title: title.trim() || `Run ${i + 1}`,
        overrides: switches,
        ...run,
      })),
    }),
  }
}

function build(base: ScenarioDocument, annotation: Annotation): ScenarioDocument {
  const run = annotatedInputs(defaultInputs(base), annotation.run)
  // A challenge starts with its author's typed commands, but not the faults with which it was tried.
  const faults = annotation.challenge ? run.interventions.filter(isTyped) : run.interventions
  // These parts were written for another run.
  const { takeaway, suggestions, figures, challenges, subtitle, ...kept } = withSession(base, {
    ...run,
    interventions: faults,
  })
  const title = annotation.title.trim() || base.title
  // The start page has the first step's figure, unless a step of an earlier release relies on the scenario's.
  const figure = annotation.steps.every((step) => step.tab && step.figure)
    ? annotation.steps[0]?.figure
    : undefined
  return {
    ...kept,
    title,
    ...(title === base.title ? {} : { subtitle: base.title }),
    asks: title,
    ...(figure && !annotation.challenge && { view: { ...base.view, figure } }),
    ...(faults.some(isTyped) ? {} : { interventions: [...(base.interventions ?? []), ...faults] }),
    ...teachingParts(annotation, run.seed),
  }
}

/** Errors name a step or choice as the form does. */
function inFormTerms(sentence: string): string {
  return sentence
    .replace(/^(?:story|predictions)\[\d+\] ["“]step-(\d+)["”]/, 'Step $1')
    .replace(/^challenges\[0\] ["“]challenge["”]/, 'Challenge')
    .replace(/choices\[(\d)\]/g, (_, i) => `choice ${Number(i) + 1}`)
}

export function applyAnnotation(base: ScenarioDocument, annotation: Annotation): Load {
  const built = orRefused(() => ({ ok: true, document: build(base, annotation) }) as const)
  const load = built.ok ? loadDocument(built.document, { hosts: HOST_LIMITS.library }) : built
  return load.ok ? load : { ...load, sentence: inFormTerms(load.sentence) }
}
