import { expect, test } from 'vitest'
import { heightOf } from './fitted-text.ts'
import { plainParagraph } from './slide.ts'

test('a terminal’s lines are measured with the space that the slide master puts between them', () => {
  const line = { ...plainParagraph('cc -c main.c'), isTerminal: true }
  const pitch = heightOf([line, line], 20, 280) - heightOf([line], 20, 280)
  // LibreOffice sets these lines of 13 points 18.2 points apart.
  expect(pitch).toBeGreaterThanOrEqual(18.2)
})
