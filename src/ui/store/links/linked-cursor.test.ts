import { expect, test } from 'vitest'
import { linkedCursor } from './linked-cursor.ts'

const STEP = { time: 9_000_000, ordinal: 17 }

test.each([
  ['after a figure was removed', { time: 9_000_000, ordinal: 19 }, STEP],
  ['after a figure was added', { time: 9_000_000, ordinal: 16 }, STEP],
  ['in another handler', { time: 9_000_000, ordinal: 8 }, { time: 9_000_000, ordinal: 8 }],
  ['at another instant', { time: 8_000_000, ordinal: 17 }, { time: 8_000_000, ordinal: 17 }],
])('a link’s cursor %s', (_, cursor, expected) =>
  expect(linkedCursor(cursor, STEP)).toEqual(expected),
)
