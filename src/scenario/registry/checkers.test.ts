import { expect, test } from 'vitest'
import { CHECKERS } from './checkers.ts'

test('check labels are unique', () => {
  const labels = Object.values(CHECKERS).map(({ label }) => label)
  expect(new Set(labels).size).toBe(labels.length)
})
