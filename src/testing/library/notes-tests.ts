/** A lesson's notes: their values come from its runs, and each answer holds of the run that it opens. */

import { expect, test } from 'vitest'
import { isTrue } from '../../analysis/story/facts.ts'
import { fillKnownSentences } from '../../analysis/story/placeholders.ts'
import { sentencesOf } from '../../base/sentences.ts'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { rulesOfRun } from '../../scenario/document/rules/rule-wording.ts'
import { runOfStep } from '../../scenario/document/story/pictures.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { showAnsweringRun } from '../../ui/store/story/notes.ts'
import { testPage } from '../page/page.ts'
import { cachedTrial } from './cached-runs.ts'
import { inputsOf } from './slides.ts'
import { answers } from './story-tests.ts'

/** Each text, with the id of the run beside which it is read. */
function textsOf(document) {
  const { questions = [], readFirst: _, readings: _readings, ...sections } = document.notes
  return [
    ...document.story.map((step) => [step.note, runOfStep(document, step)]),
    ...document.predictions.flatMap(({ choices, run }) =>
      choices.map(({ feedback }) => [feedback, run]),
    ),
    ...[...Object.values(sections), ...questions.map(({ answer }) => answer)].map((text) => [text]),
  ].filter(([text]) => text !== undefined)
}

export function testNotes(document) {
  const { notes, predictions } = document

  test('has notes on its problem and assumptions, and two or three questions', () => {
    expect(Object.keys(notes)).toEqual(
      expect.arrayContaining(['problem', 'prerequisites', 'assumptions', 'questions']),
    )
    expect([2, 3]).toContain(notes.questions.length)
    for (const id of notes.readFirst ?? []) expect(library.map((each) => each.id)).toContain(id)
  })

  test.each(predictions)('has feedback on exactly the wrong choices of $id', ({ id, choices }) => {
    const withoutFeedback = choices.filter(({ feedback }) => !feedback).map(({ text }) => text)
    expect(withoutFeedback).toEqual(answers(document, id))
  })

  test('has a value for every placeholder of its notes', () => {
    const metricsOf = (id) => cachedTrial(document, inputsOf(document, id)).summary.metrics
    for (const [text, run = null] of textsOf(document)) {
      const { parameters: turned = {} } = inputsOf(document, run)
      const { metrics: named, switches } = document
      const rules = rulesOfRun(document, valuesOf(document, turned))
      const words = fillKnownSentences(text, {
        metrics: metricsOf(run),
        metricsOf,
        named,
        switches,
        turned,
        rules,
      })
      expect(words, words).not.toMatch(/[{}]/)
      // A sentence without its value would be left out.
      expect(sentencesOf(words), text).toHaveLength(sentencesOf(text).length)
      expect(words.split('**').length % 2, words).toBe(1)
    }
  })

  test.each(notes.questions.filter(({ step }) => step))(
    'opens a run that supports its answer to $question',
    async (asked) => {
      const { store, state, act, open } = testPage()
      await open(document)
      await act(() => showAnsweringRun(store, asked))
      const { trace, summary, inputs } = state().run
      const run = { trace, ...summary, parameters: valuesOf(document, inputs.parameters) }
      expect(summary.didNotApply).toEqual([])
      expect(asked.facts?.length).toBeGreaterThan(0)
      const metrics = JSON.stringify(summary.metrics)
      expect(
        asked.facts.filter((fact) => !isTrue(fact, run)),
        metrics,
      ).toEqual([])
    },
  )
}
