import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { countBelow, countWhile } from './search.ts'

test('a binary search finds what a linear one finds', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(20)), fc.nat(21), fc.nat(), (values, limit, position) => {
      const list = values.toSorted((a, b) => a - b)
      const below = list.filter((value) => value < limit).length
      const part = position % (list.length + 1)
      expect(countBelow(list, limit)).toBe(below)
      expect(countBelow(list, limit, part)).toBe(Math.min(below, part))
      expect(countWhile(list, (value) => value < limit, part)).toBe(Math.max(below, part))
    }),
  )
})
