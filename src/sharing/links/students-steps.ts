/** The students' copy of a teacher's own steps: those that are shown, with only their runs. */

import type {
  AnnotatedQuestion,
  Annotation,
} from '../../scenario/document/schema/annotation-schema.ts'
import { TAKEAWAY } from '../../scenario/document/story/pictures.ts'
import { type OwnStep, ownStepsOf, withSteps } from './annotated-steps.ts'
import { lackOf } from './lecture-words.ts'
import { isSameText } from './link-text.ts'
import { publicPart, STEP, STEP_PICTURE } from './public-fields.ts'

export interface Disclosure {
  /** The teacher has chosen to give students their notes. */
  readonly hasNotes: boolean
}

export const WITHOUT_NOTES: Disclosure = { hasNotes: false }

/** The ids of an annotation's pages, which follow from their places. */
export const pagesOfSteps = ({ steps }: Annotation): string[] => [
  ...steps.map((_, i) => `step-${i + 1}`),
  TAKEAWAY,
]

/** An unfinished question is not asked, so students must not get its draft either. */
function isAsked(question: AnnotatedQuestion): boolean {
  const isDecidedByRun = (question.metric ?? question.variable ?? question.invariant) !== undefined
  return lackOf(isDecidedByRun ? { ...question, correct: 0 } : question) === null
}

function stepForStudents(written: OwnStep, disclosure: Disclosure): OwnStep {
  const step = publicPart(written, STEP, disclosure)
  const { question, ...withoutQuestion } = step
  return question && isAsked(question) ? step : withoutQuestion
}

function withoutWords(step: OwnStep): OwnStep {
  const fields = { ...STEP_PICTURE, title: 'public', text: 'public' } as const
  return publicPart({ ...step, title: '', text: '' }, fields, WITHOUT_NOTES)
}

/** An annotation without a step cannot be opened. */
const EMPTY_STEP: OwnStep = { id: 0, time: 0, title: '', text: '' }

export interface StudentsSteps {
  readonly annotation: Annotation
  /** The new id of each page that is left, by its former id. */
  readonly pages: ReadonlyMap<string, string>
}

/**
 * Removes the pages that are not `shown`. A step whose picture another page borrows stays, but without its words.
 * The takeaway borrows one, and so does an experiment, whose link names that step as `origin`.
 */
export function stepsForStudents(
  written: Annotation,
  shown: readonly string[],
  disclosure: Disclosure,
  origin?: string,
): StudentsSteps {
  const former = pagesOfSteps(written)
  const hasTakeaway = shown.includes(TAKEAWAY)
  const borrowed = [origin, hasTakeaway ? former[written.takeawayStep ?? -1] : undefined]
  const kept = ownStepsOf(written).flatMap((step, i) => {
    const page = former[i] as string
    if (shown.includes(page)) return { page, step: stepForStudents(step, disclosure) }
    return borrowed.includes(page) ? { page, step: withoutWords(step) } : []
  })
  const steps = kept.length > 0 ? kept.map(({ step }) => step) : [EMPTY_STEP]
  const takeaway = hasTakeaway ? written.takeaway : ''
  const isWhole = isSameText([steps, takeaway], [ownStepsOf(written), written.takeaway])
  const annotation = isWhole ? written : { ...withSteps(written, steps), takeaway }
  const pages = pagesOfSteps(annotation)
  const renamed = kept.map(({ page }, i) => [page, pages[i] as string] as const)
  return { annotation, pages: new Map([...renamed, [TAKEAWAY, TAKEAWAY]]) }
}
