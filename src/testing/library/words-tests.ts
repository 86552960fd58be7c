/** A picture's words have its labels and keep the order of its events, and they are enough to answer a question. */
import { expect, test } from 'vitest'
import { groupBy } from '../../base/group-by.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { stepPicture } from '../../scenario/document/story/pictures.ts'
import { practiceRound } from '../../scenario/document/story/practice-round.ts'
import { plainWords } from '../../ui/drawing/picture/words/words.ts'
import { withChart } from '../../ui/views/timeline/still-chart.ts'
import { panelsOf } from './lesson-pages.ts'
import { cachedPool } from './practice-problems.ts'
import { slideOf, slidesOf } from './slides.ts'
import { wordProblems } from './word-problems.ts'

export function testWords(document: ScenarioDocument, entry: LibraryEntry): void {
  test('the words of each picture have its labels, and its events in order', async () => {
    for (const { name, runs } of await slidesOf(document))
      for (const tab of ['diagram', 'timeline'] as const) {
        const drawn = runs.map((run) => withChart(run, tab))
        const problems = panelsOf({ runs: drawn }).flatMap((panel) => wordProblems(panel, drawn))
        expect.soft(problems, `${name}, ${tab}`).toEqual([])
      }
  })

  if (entry.practice)
    test('two practice questions with different answers never read alike', async () => {
      const readings: { name: string; group: string; text: string }[] = []
      for (const question of await cachedPool(entry)) {
        const { name, group, step, prediction } = question
        const round = practiceRound(document, [question])
        const slide = await slideOf(round, { name, title: '', text: '' }, stepPicture(round, step))
        const words = plainWords(panelsOf(slide))
        readings.push({
          name,
          group,
          text: [step.title, step.text, prediction.question, words].join(' '),
        })
      }
      const alike = [...groupBy(readings, ({ text }) => text).values()]
        .filter((same) => new Set(same.map(({ group }) => group)).size > 1)
        .map((same) => same.map(({ name }) => name))
      expect(alike).toEqual([])
    })
}
