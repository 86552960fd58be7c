import { expect, test } from 'vitest'
import { failuresOf, withViolationTime } from './failures.ts'

test('failures lead with the verdict and give a shared reason once', () => {
  const limit = { state: 'assumption failed', sentence: 'Both copies are bad.' }
  expect(
    failuresOf([
      { label: 'atomicity', ...limit },
      { label: 'agreement', state: 'violated', sentence: 'P1 aborted.' },
      { label: 'durability', ...limit },
    ]),
  ).toEqual([
    { heading: 'Assumption failed for “atomicity”, “durability”.', reason: 'Both copies are bad.' },
    { heading: 'Violated: “agreement”.', reason: 'P1 aborted.' },
  ])
})

test.each(['violated', 'assumption failed'])(
  '“%s” stays on screen, and says when it happened',
  (state) => {
    const status = { state, record: 7, sentence: 'P4 and P5 both lead.' }
    const trace = { time: (record) => record * 1e6 }
    expect(withViolationTime(status, trace).sentence).toBe('At 7 ms: P4 and P5 both lead.')
  },
)
