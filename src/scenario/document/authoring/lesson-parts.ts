/** Short forms for the runs, steps, outcomes and answers of a lesson. */
import type { Comparator, Lesson, Prediction, StoryStep } from '../document.ts'
import type { Outcome } from './shorthand.ts'

type NamedRun = NonNullable<Lesson['runs']>[number]
type StepFields = Omit<StoryStep, 'id' | 'title'>
type OutcomeFields = Omit<Outcome, 'title' | 'when'> & Partial<Pick<Outcome, 'when'>>
type Answer = Prediction['choices'][number]

export function run(id: string, title: string, rest?: Omit<NamedRun, 'id' | 'title'>): NamedRun {
  return { id, title, ...rest }
}

/** Its diagram draws only the waits that it names. */
export function step(id: string, title: string, rest: StepFields): StoryStep {
  return { id, title, waits: [], ...rest }
}

/** A step that offers no suggestions, not even the document’s. */
step.withoutButtons = (id: string, title: string, rest: StepFields): StoryStep =>
  step(id, title, { ...rest, suggestions: [] })

/** Describes only the runs of suggestions. The explainer describes all others. */
export function outcome(title: string, rest: OutcomeFields): Outcome {
  return { title, when: [], ...rest, onlySuggested: true }
}

/** An answer that is correct if the question's metric compares so. A wrong one has `feedback`. */
export function answer(
  text: string,
  comparator: Comparator,
  value: number | string,
  feedback?: string,
): Answer {
  return { text, test: { is: comparator, value }, ...(feedback && { feedback }) }
}

export function answerBetween(text: string, from: number, to: number, feedback?: string): Answer {
  return { text, test: { from, to }, ...(feedback && { feedback }) }
}
