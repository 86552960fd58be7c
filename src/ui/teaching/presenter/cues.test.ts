// @slow
// What the presenter's window foretells must be what the class then sees.
import { expect, onTestFinished, test } from 'vitest'
import { fillKnownSentences } from '../../../analysis/story/placeholders.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { onlyInFull } from '../../../testing/harness/sweep-size.ts'
import { testPage } from '../../../testing/page/page.ts'
import type { AppState } from '../../store/app-state.ts'
import { experimentIndex, explanationHere } from '../../store/changes/experiment.ts'
import { answerHere, isAtTakeaway } from '../../store/modes/mode.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { figuresOfRun } from '../../store/story/page-text.ts'
import { questionHere, runAnswer } from '../../store/story/questions.ts'
import { cuesOf } from './cues.ts'
import { followNextPage, nextPage } from './next-page.ts'

/** A page with the presenter's window. `foretold` waits for the next page. */
function presentedPage(options = {}) {
  const page = testPage(libraryDocument, options)
  onTestFinished(followNextPage(page.store))
  const foretold = async (): Promise<AppState> => {
    for (let round = 0; round < 50 && !nextPage.getState().page; round++)
      await page.act(() => undefined)
    return nextPage.getState().page
  }
  return { ...page, foretold }
}

const pictureOf = (state: AppState) => ({
  inputs: state.run.inputs,
  runs: pictureRuns(state).map(({ cursor, step }) => JSON.stringify({ cursor, step })),
})

// In commit-bill, an answer plays past the instant of the next step.
const USUAL = ['two-phase-commit', 'lost-reply', 'ethernet-collision', 'commit-bill']

test.each([...new Set([...USUAL, ...onlyInFull(library.map(({ id }) => id))])])(
  'each page of %s is the one that was announced',
  async (id) => {
    const { state, act, open, foretold } = presentedPage()
    await open(libraryDocument(id))
    let answers = 0
    while (!isAtTakeaway(state())) {
      const next = await foretold()
      const before = cuesOf(state(), next)
      await act((s) => s.storyStep(1))
      const now = cuesOf(state())
      expect(pictureOf(next)).toEqual(pictureOf(state()))
      if (answerHere(state())) {
        const question = questionHere(state())
        answers++
        expect(before.nextTitle).toBe('The answer')
        expect(before.answer).toContain(question.choices[runAnswer(state(), question).choice].text)
        expect(before.reason.replaceAll('\n\n', ' ')).toBe(
          fillKnownSentences(question.because, figuresOfRun(state())),
        )
        expect(before.note).toBe(now.note)
      } else {
        expect(now.title).toBe(before.nextTitle)
        if (!isAtTakeaway(state())) expect(now.caption).toBe(before.nextCaption)
      }
    }
    expect(answers).toBe(state().document.story.filter(({ ask }) => ask).length)
  },
)

test('with a changed parameter, the next page has the run and the caption that the class will see', async () => {
  const { state, act, open, foretold } = presentedPage()
  await open(libraryDocument('two-phase-commit'), { changes: { noVotes: 3 } })
  const captions: string[] = []
  while (!isAtTakeaway(state())) {
    const next = await foretold()
    const { nextCaption } = cuesOf(state(), next)
    await act((s) => s.storyStep(1))
    expect(pictureOf(next)).toEqual(pictureOf(state()))
    if (state().mode.kind === 'story') expect(cuesOf(state()).caption).toBe(nextCaption)
    captions.push(nextCaption)
  }
  expect(captions[0]).toContain('NO')
  expect(captions.join()).toContain('Shown without')
  expect(nextPage.getState().page).toBeNull()
  expect(cuesOf(state()).note).toContain(state().document.notes.questions[0].question)
})

test('while a step is still moving, the next page is the one after it', async () => {
  const { state, act, open, foretold } = presentedPage({ plays: false })
  await open(libraryDocument('two-phase-commit'))
  await act((s) => s.storyStep(1))
  const { nextTitle } = cuesOf(state(), await foretold())
  expect([state().playing, nextTitle]).toEqual([true, 'The commit point'])
})

test('in an experiment it announces the next page, and then shows it', async () => {
  const { state, act, open, foretold } = presentedPage()
  await open(libraryDocument('two-phase-commit'))
  await act((s) => s.present(true))
  await act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P2' }))
  const { nextTitle, nextCaption } = cuesOf(state())
  expect(nextTitle).toBe(explanationHere(state()).steps[experimentIndex(state()) + 1].title)
  const next = await foretold()
  await act((s) => s.storyStep(1))
  expect(pictureOf(next)).toEqual(pictureOf(state()))
  expect(cuesOf(state()).caption).toBe(`**${nextTitle}**\n\n${nextCaption}`)
})

test('in the Sandbox it shows no step’s note', async () => {
  const { state, open } = testPage()
  await open(libraryDocument('two-phase-commit'), { entersSandbox: true })
  expect(cuesOf(state())).toMatchObject({ title: 'The class sees the Sandbox', note: '' })
})
