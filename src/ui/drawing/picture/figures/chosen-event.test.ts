import { expect, test } from 'vitest'
import { withChosenEvent } from './chosen-event.ts'

// b is sent to d. The message from e has not arrived.
const figure = {
  type: 'events',
  lanes: ['P', 'Q', 'R'],
  events: ['aP', 'cQ', 'bP', 'dQ', 'eR', 'fP'].map(([id, lane], at) => ({ id, lane, at })),
  messages: [
    { from: 'b', to: 'd' },
    { from: 'e', to: 'P' },
  ],
  selectable: true,
}

test.each([
  ['a', 'c and e'],
  ['d', 'e and f'],
  ['e', 'a, c, b, d and f'],
])('%s is concurrent with %s', (id, others) => {
  const { notes, events } = withChosenEvent(figure, id)
  expect(notes).toMatchObject([
    { text: `concurrent with ${id}: ${others}` },
    `because no path leads from ${id} to ${others[0]}, or back`,
  ])
  const marked = events.filter(({ tone }) => tone === 'timer').map((each) => each.id)
  expect(marked).toEqual(others.split(/, | and /))
})

test('a figure that may omit messages, or lacks the event, stays as it is', () => {
  const partial = { ...figure, selectable: false }
  expect(withChosenEvent(partial, 'a')).toBe(partial)
  expect(withChosenEvent(figure, 'z')).toBe(figure)
})

test('vector timestamps give the reason', () => {
  const events = [
    { id: 'a', lane: 'P', at: 0, vector: [1, 0, 0] },
    { id: 'b', lane: 'R', at: 1, vector: [0, 0, 1] },
  ]
  expect(withChosenEvent({ ...figure, events, messages: [] }, 'b').notes[1]).toBe(
    'because b is higher in R’s entry, but a in P’s',
  )
})
