// @slow
import { expect, test } from 'vitest'
import { library } from '../../../scenario/registry/catalogue.ts'
import { RULES_FIGURE } from '../../../simulation/trace/run-rules.ts'
import { machinePictures, movesFromSteps } from '../../../testing/library/machine-moves.ts'

const withRules = library.flatMap((document) => {
  const pages = machinePictures(document).filter(({ figures }) => figures?.includes(RULES_FIGURE))
  return pages.length > 0 ? [{ id: document.id, document, pages }] : []
})

test('many lessons show their machines above their rules', () => {
  expect(withRules.length).toBeGreaterThan(10)
})

test.each(withRules)(
  'a fault on the rules of $id moves no machine',
  async ({ document, pages }) => {
    expect(await movesFromSteps(document, pages)).toEqual([])
  },
)
