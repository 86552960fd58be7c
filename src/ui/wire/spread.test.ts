import { describe, expect, test } from 'vitest'
import { spread } from './spread.ts'

describe('spreading', () => {
  test('leaves alone what has room, and parts what has not about its middle', () => {
    expect(spread([10, 200], 50, 0, 500)).toEqual([10, 200])
    expect(spread([100, 100], 50, 0, 500)).toEqual([75, 125])
  })
  test('stays within its bounds', () => {
    expect(spread([-40, -30, 700], 50, 0, 500)).toEqual([0, 50, 500])
  })
})
