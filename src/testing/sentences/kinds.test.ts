import { expect, test } from 'vitest'
import { examplesByKind } from './kinds.ts'

test('sentences that differ only in machines and numbers are one kind, with two examples', () => {
  const waits = ['A waits 5 ms for P1', 'B waits 1.5 s for P1, P2 and P3', 'C waits 7 µs for S']
  const kinds = examplesByKind([waits[0], 'A gives up', ...waits])
  expect([...kinds.values()]).toEqual([waits.slice(0, 2), ['A gives up']])
})
