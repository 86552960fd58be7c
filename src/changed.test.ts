import { expect, test } from 'vitest'
import { testsFor } from '../scripts/changed.mjs'

const isSelected = (id, file) => new RegExp(testsFor([file]).browser[0].at(-1)).test(`${id}: opens`)

test('a change in one system selects its own tests and scenarios', () => {
  const file = 'src/systems/byzantine/model/algorithms.ts'
  expect(testsFor([file]).unit[0]).toContain('src/systems/byzantine/')
  expect(isSelected('byzantine-generals', file)).toBe(true)
  expect(isSelected('lost-reply', file)).toBe(false)
})

test('a change in a model selects the systems that use it, and one in a scenario does not', () => {
  expect(isSelected('whole-system', 'src/systems/transactions/model/index.ts')).toBe(true)
  const story = 'src/systems/transactions/scenarios/two-phase-commit/story.ts'
  expect(isSelected('whole-system', story)).toBe(false)
})

test.each(['src/kernel/v/send.ts', 'package.json', 'e2e/page.ts'])(
  '%s selects everything',
  (file) => expect(testsFor([file])).toEqual({ unit: [[]], browser: [[]] }),
)

test('a changed test or manual page needs no browser', () => {
  const { unit, browser } = testsFor(['src/changed.test.ts', 'README.md'])
  expect(unit[0]).toEqual(expect.arrayContaining(['src/changed.test.ts', 'src/docs.test.ts']))
  expect(browser).toEqual([])
})
