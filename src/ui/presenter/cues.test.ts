// What the presenter's window foretells must be what the class then sees.
import { expect, test } from 'vitest'
import { filled } from '../../analysis/placeholders.ts'
import { library, libraryDocument } from '../../registry/catalogue.ts'
import { testPage } from '../../testing/page.ts'
import { onlyInFull } from '../../testing/sweep-size.ts'
import { experimentIndex, explanationHere } from '../store/changes/experiment.ts'
import { answerHere, isAtTakeaway } from '../store/modes/mode.ts'
import { figuresOfRun } from '../store/story/page-text.ts'
import { questionHere, runAnswer } from '../store/story/questions.ts'
import { pageHere, storyOf } from '../store/story/steps.ts'
import { cuesOf } from './cues.ts'

// In commit-bill, an answer plays past the instant of the next step.
const USUAL = ['two-phase-commit', 'lost-reply', 'ethernet-collision', 'commit-bill']

test.each([...new Set([...USUAL, ...onlyInFull(library.map(({ id }) => id))])])(
  'each page of %s is the one that was announced',
  async (id) => {
    const { state, act, open } = testPage()
    await open(libraryDocument(id))
    let answers = 0
    while (!isAtTakeaway(state())) {
      const before = cuesOf(state())
      await act((s) => s.storyStep(1))
      const now = cuesOf(state())
      if (answerHere(state())) {
        const question = questionHere(state())
        answers++
        expect(before.nextTitle).toBe('The answer')
        expect(before.answer).toContain(question.choices[runAnswer(state(), question).choice].text)
        expect(before.reason.replaceAll('\n\n', ' ')).toBe(
          filled(question.because, figuresOfRun(state())),
        )
        expect(before.note).toBe(now.note)
      } else {
        expect(now.title).toBe(before.nextTitle)
        // A caption that quotes a run is announced only once that run is known.
        const step = storyOf(state()).find((each) => each.id === pageHere(state()))
        const mayBeUnknown = !USUAL.includes(id) && step?.text.includes('{metric:')
        if (!isAtTakeaway(state()) && (before.nextCaption || !mayBeUnknown))
          expect(now.caption).toBe(before.nextCaption)
      }
    }
    expect(answers).toBe(state().document.story.filter(({ ask }) => ask).length)
  },
)

test('in an experiment it announces the next page, and then shows it', async () => {
  const { state, act, open } = testPage()
  await open(libraryDocument('two-phase-commit'))
  await act((s) => s.present(true))
  await act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P2' }))
  const { nextTitle, nextCaption } = cuesOf(state())
  expect(nextTitle).toBe(explanationHere(state()).steps[experimentIndex(state()) + 1].title)
  await act((s) => s.storyStep(1))
  expect(cuesOf(state()).caption).toBe(`**${nextTitle}**\n\n${nextCaption}`)
})

test('in the Sandbox it shows no step’s note', async () => {
  const { state, open } = testPage()
  await open(libraryDocument('two-phase-commit'), { entersSandbox: true })
  expect(cuesOf(state())).toMatchObject({ title: 'The class sees the Sandbox', note: '' })
})
