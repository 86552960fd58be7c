import { expect, test } from 'vitest'
import { chipText } from '../../../analysis/lesson/figure.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'

test.each([
  ['absolute', 8, 'redo A: 5 15 20', '5 20 25'],
  ['relative', 9.5, 'redo A: 0 15 15', '0 20 20'],
])(
  'the history of %s intentions shows what a redo does',
  async (intentions, cutAfter, redo, end) => {
    const run = trial(libraryDocument('intentions-list'), { parameters: { intentions, cutAfter } })
    const { rows } = (await figureOf(run, 'history'))()
    const lines = rows.map(
      ({ label, cells }) => `${label}: ${cells.slice(2).map(chipText).join(' ')}`,
    )
    expect(lines.at(-4)).toMatch(
      intentions === 'absolute' ? /crash: 5 still 15 20$/ : /crash: 5 15 20$/,
    )
    expect(lines.slice(-3)).toEqual([redo, `redo B: ${end}`, `clear flag: ${end}`])
  },
)

test.each([
  ['answer to cut', 'redo history'],
  ['power', 'X + Y = $195'],
])('half-done-work rests at “%s” with the journal still full', async (name, state) => {
  const texts = await textsOfSlide('half-done-work', name)
  expect(texts).toContain(state)
  expect(texts).toContain('X = 95, Y = 105, history = 5')
})

test('half-done-work shows the journal cleared after recovery', async () => {
  const [, after] = (await textsOfSlide('half-done-work', 'power')).split('X + Y = $200')
  expect(after).toContain('Y = 105')
  expect(after).not.toContain('X = 95, Y = 105, history = 5')
})
