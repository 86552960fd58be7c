/** On the narrowest phone, a picture has all its events and highlights, and no label is shortened or covered. */
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { needsOf } from '../../scenario/document/rules/rule-runs.ts'
import { answerPicture, stepPicture } from '../../scenario/document/story/pictures.ts'
import { practiceRound } from '../../scenario/document/story/practice-round.ts'
import { sampleOf } from '../harness/sweep-size.ts'
import { demonstratedRuns } from './demonstration-problems.ts'
import { countPhoneChoices, problemsOfPhoneChoices } from './phone-part-requirements.ts'
import { answeringRun, cachedPool } from './practice-problems.ts'
import { phoneProblems, slideOf, slidesOf } from './slides.ts'

export function testPhonePictures(document: ScenarioDocument, entry: LibraryEntry): void {
  test('a phone draws each step and demonstration whole', async () => {
    for (const slide of await slidesOf(document))
      expect.soft(phoneProblems(slide), slide.name).toEqual([])
    for (const need of needsOf(document))
      for (const kind of ['without', 'with'] as const) {
        const runs = await demonstratedRuns(document, need, kind)
        expect.soft(phoneProblems({ runs }), `${need.rule}.${kind}`).toEqual([])
      }
  })

  if (countPhoneChoices(document) > 0)
    test('the part that a phone keeps has all that the text points at', async () => {
      const pages = Object.entries(await problemsOfPhoneChoices(document))
      expect(pages).toHaveLength(countPhoneChoices(document))
      for (const [name, problems] of pages) expect.soft(problems, name).toEqual([])
    })

  if (entry.practice)
    test('a phone draws each practice question and its answer whole', async () => {
      for (const question of sampleOf(await cachedPool(entry))) {
        const { name, step, prediction } = question
        const round = practiceRound(document, [question])
        const words = { name, title: step.title, text: '' }
        const asked = await slideOf(round, words, stepPicture(round, step))
        const answer = answerPicture(round, step, prediction)
        const answered = await slideOf(round, words, answer, answeringRun(entry, question))
        expect.soft([asked, answered].map(phoneProblems), name).toEqual([[], []])
      }
    })
}
