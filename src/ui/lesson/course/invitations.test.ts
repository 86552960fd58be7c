// @slow
// What a reader of the course meets after pressing a suggestion, on the first step that offers it.
import { expect, test } from 'vitest'
import { isTrue } from '../../../analysis/story/facts.ts'
import { cached } from '../../../base/cached.ts'
import { explain } from '../../../explanation/explain.ts'
import type { Explanation } from '../../../explanation/explanation.ts'
import type { Outcome } from '../../../scenario/document/authoring/shorthand.ts'
import type {
  ScenarioDocument,
  StoryStep,
  Suggestion,
} from '../../../scenario/document/document.ts'
import { valuesOf } from '../../../scenario/document/parameters.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { SHORT_COURSE } from '../../../scenario/registry/lectures.ts'
import { findRecord } from '../../../simulation/trace/matching.ts'
import { placeOf, suggestedPlans } from '../../../testing/experiment-sweep/plans.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { userOf } from '../../../testing/page/page-user.ts'
import { allSuggestions } from '../story/suggestions.tsx'
import { OPENINGS } from './thread.ts'

const MOST_PRESSES = 3
const lessons = SHORT_COURSE.lessons.map(libraryDocument)

const placesOf = cached((lesson: ScenarioDocument) =>
  cached((step: StoryStep) => placeOf(lesson, step)),
)

const wordsOf = ({ predictions }: ScenarioDocument, { title, text, ask }: StoryStep): string =>
  `${title} ${text} ${predictions.find(({ id }) => id === ask)?.because ?? ''}`

/** The terms that the lesson defines on later steps, and that the course has not used so far. */
function untaughtAt(lesson: ScenarioDocument, index: number): string[] {
  const read = lessons
    .slice(0, lessons.indexOf(lesson) + 1)
    .flatMap((each) => [
      ...Object.values(OPENINGS[each.id] ?? {}),
      ...activeSteps(each)
        .slice(0, each === lesson ? index + 1 : undefined)
        .map((step) => wordsOf(each, step)),
    ])
    .join(' ')
    .toLowerCase()
  return activeSteps(lesson)
    .slice(index + 1)
    .flatMap((step) => [...wordsOf(lesson, step).matchAll(/\*\*([a-z][a-z -]+)\*\*/gi)])
    .map(([, term]) => term.toLowerCase())
    .filter((term) => !read.includes(term))
}

/** Whether a step's run has the outcome, and still has to show it at that step. */
async function leadsTo(
  lesson: ScenarioDocument,
  step: StoryStep,
  { when, witness }: Outcome,
): Promise<boolean> {
  const { baseline, picture } = await placesOf(lesson)(step)
  const { trace } = baseline.model
  const parameters = valuesOf(lesson, baseline.inputs.parameters)
  const facts = [...when, ...(witness ? [{ occurs: witness }] : [])]
  const isShown = witness && findRecord(trace, witness) < trace.prefix(picture.to)
  return (
    !isShown &&
    facts.every((fact) => isTrue(fact, { trace, metrics: baseline.summary.metrics, parameters }))
  )
}

/** A result answers a question if its written outcome is that of the question's run, and of no earlier step's. */
async function answeredBy(
  lesson: ScenarioDocument,
  { title }: Explanation,
): Promise<StoryStep | undefined> {
  const outcome = lesson.outcomes?.find((each) => each.title === title)
  for (const step of outcome ? activeSteps(lesson) : [])
    if (await leadsTo(lesson, step, outcome)) return step.ask ? step : undefined
  return undefined
}

async function problemsOf(
  lesson: ScenarioDocument,
  index: number,
  result: Explanation,
  isFault: boolean,
): Promise<string[]> {
  const { title, text, causes } = result.steps.at(-1)
  const words = [title, text, ...causes.map(({ sentence }) => sentence)].join(' ')
  const problems = untaughtAt(lesson, index)
    .filter((term) => new RegExp(`\\b${term}\\b`, 'i').test(words))
    .map((term) => `uses “${term}”`)
  const question = await answeredBy(lesson, result)
  const ahead = activeSteps(lesson).indexOf(question) - index
  // A new value may bring the outcome about for another reason, which misleads only just before the question.
  if (ahead === 1 || (isFault && ahead > 1)) problems.push(`answers “${question.id}”`)
  if (result.steps.length - 1 > MOST_PRESSES) problems.push(`has ${result.steps.length} steps`)
  return problems
}

test.for(SHORT_COURSE.lessons)(
  'the suggestions of %s end soon, and do not run ahead of the lesson',
  async (id) => {
    const lesson = libraryDocument(id)
    const story = activeSteps(lesson)
    const problems: string[] = []
    const tried = new Set<Suggestion>()
    for (const [index, step] of story.entries())
      for (const suggestion of step.suggestions ?? lesson.suggestions ?? []) {
        if (
          story.findIndex((each) => each.id === suggestion.notBefore) > index ||
          tried.has(suggestion)
        )
          continue
        // A scene has no plan, and finding that out would simulate the run of every step again.
        if ('scene' in suggestion) continue
        const offer = { ...lesson, story: [{ ...step, suggestions: [suggestion] }] }
        for (const { baseline, inputs, picture } of await suggestedPlans(offer)) {
          tried.add(suggestion)
          const run = await explainedRun(lesson, inputs)
          const result = explain({ document: lesson, run, baseline, picture })
          const found = result
            ? await problemsOf(lesson, index, result, !('set' in suggestion))
            : []
          problems.push(...found.map((each) => `“${suggestion.label}” on “${step.id}” ${each}`))
        }
      }
    expect(problems, 'Reword the outcome, or give the suggestion `notBefore`').toEqual([])
  },
)

// Validation cannot demand this, because a teacher's file may leave that step out.
test.for(lessons)('in $id, each suggestion waits for a step that exists', (lesson) => {
  const ids = lesson.story.map(({ id }) => id)
  const suggestions = [lesson, ...lesson.story].flatMap((each) => each.suggestions ?? [])
  expect(suggestions.filter(({ notBefore }) => notBefore && !ids.includes(notBefore))).toEqual([])
})

test.for([
  ['read', null, true],
  ['read', 'ethernet-collision', false],
  ['write', 'ethernet-collision', true],
] as const)(
  'on “%s”, with the course’s next page %s, the scenes are offered: %s',
  async ([step, nextCoursePage, isOffered]) => {
    const { state } = await userOf('whole-system', { page: { step } })
    expect(allSuggestions({ ...state(), nextCoursePage }).length > 0).toBe(isOffered)
  },
)
