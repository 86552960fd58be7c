// @slow
// A step's slider moves its result, keeps its step on screen, and answers no later question.
import { expect, test } from 'vitest'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { isBinding, parameterOf, valuesOf } from '../../scenario/document/parameters.ts'
import { lessonInputs } from '../../scenario/document/story/pages.ts'
import { runOfStep } from '../../scenario/document/story/pictures.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { withValues } from '../../ui/store/changes/values.ts'
import { cachedTrial } from './cached-runs.ts'

const rangeOf = (document, slider) => ({ ...parameterOf(document, slider.switch, ''), ...slider })

/**
 * The later questions that the slider answers: it can reach a question's own run, or it shows a question's metric in
 * the run that the question is about. The length of a run makes no difference to a reader.
 */
function answeredQuestions(document, step): string[] {
  const { switch: key, metric, min, max } = rangeOf(document, step.slider)
  const own = lessonInputs(document, runOfStep(document, step))
  const shown = valuesOf(document, own.parameters)
  const lengths = Object.values(document.until).flatMap((each) =>
    isBinding(each) ? each.switch : [],
  )
  const later = document.story.slice(document.story.findIndex(({ id }) => id === step.id) + 1)
  return document.predictions
    .filter(({ id }) => later.some(({ ask }) => ask === id))
    .filter((question) => {
      const run = lessonInputs(document, question.run ?? null)
      const asked = valuesOf(document, { ...run.parameters, ...question.overrides })
      const faults = [...run.interventions, ...(question.interventions ?? [])]
      const isReached =
        asked[key] >= min &&
        asked[key] <= max &&
        faults.length === own.interventions.length &&
        Object.keys(asked).every(
          (each) => [key, ...lengths].includes(each) || asked[each] === shown[each],
        )
      return isReached && (asked[key] !== shown[key] || question.metric === metric)
    })
    .map(({ id }) => id)
}

const sliders = library.flatMap((document) =>
  document.story.flatMap((step) =>
    step.slider ? [[document.id, step.id, { document, step }] as const] : [],
  ),
)

test('at least twelve lessons have a slider', () =>
  expect(sliders.length).toBeGreaterThanOrEqual(12))

test.each(sliders)('%s, %s: the slider answers no later question', (_, __, { document, step }) => {
  expect(answeredQuestions(document, step)).toEqual([])
})

test.each([
  ['parallel-make', 'biggest-last', { switch: 'processors', metric: 'makespanSeconds' }],
  ['ethernet-under-load', 'range', { switch: 'stations', metric: 'goodputMbps' }],
  ['price-of-consistency', 'they-meet', { switch: 'w', metric: 'writesRefused' }],
])('in %s, a slider at %s that answers a question would be found', (lesson, id, slider) => {
  const document = libraryDocument(lesson)
  const step = document.story.find((each) => each.id === id)
  expect(answeredQuestions(document, { ...step, slider })).toHaveLength(1)
})

test.each(sliders)(
  '%s, %s: the step occurs at both ends of its slider, with different results',
  (_, __, { document, step }) => {
    const { switch: key, metric, min, max } = rangeOf(document, step.slider)
    const own = lessonInputs(document, runOfStep(document, step))
    const results = [min, max].map((value) => {
      const { trace, summary } = cachedTrial(document, withValues(own, { [key]: value }))
      expect(stepCursors(trace, [step])[0], `${key} = ${value}`).toBeTruthy()
      return summary.metrics[metric]
    })
    expect(results).toEqual([expect.any(Number), expect.any(Number)])
    expect(results[0]).not.toBe(results[1])
  },
)
