import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Growing, PAGE } from './growing.ts'

const ordered = fc.array(fc.nat(500), { maxLength: 60 }).map((list) => list.sort((a, b) => a - b))

test('a search finds the same wherever the one before it ended, also after the list has grown', async () => {
  await fc.assert(
    fc.property(ordered, fc.array(fc.nat(520), { maxLength: 30 }), (values, limits) => {
      const list = new Growing()
      const half = values.length >> 1
      const below = (limit: number, of: readonly number[]) => of.filter((v) => v < limit).length
      list.append(Uint32Array.from(values.slice(0, half)))
      for (const limit of limits)
        expect(list.countBelow(limit)).toBe(below(limit, values.slice(0, half)))
      for (const value of values.slice(half)) list.push(value)
      for (const limit of limits) expect(list.countBelow(limit)).toBe(below(limit, values))
    }),
  )
})

test('what is put in comes out, in order; beyond its end there is nothing', () => {
  const list = new Growing()
  for (let i = 0; i < 100; i++) list.push(3 * i)
  list.extend(103, 7)
  list.set(101, 9)
  expect(list.listed(98, list.length)).toEqual([294, 297, 7, 9, 7])
  expect(list.at(103)).toBeUndefined()
  expect(list.listed(5, 5)).toEqual([])
})

test('a list of several pages holds what an array would, wherever it had to grow', async () => {
  const count = fc.oneof(fc.nat(2 * PAGE), fc.constantFrom(0, 1, PAGE - 1, PAGE))
  await fc.assert(
    fc.property(fc.array(fc.tuple(count, fc.boolean()), { maxLength: 5 }), (steps) => {
      const list = new Growing()
      let known: number[] = []
      for (const [length, alike] of steps) {
        const from = known.length
        const more = Array.from({ length }, (_, i) => (alike ? from : from + i))
        if (alike) list.extend(from + length, from)
        else list.append(Uint32Array.from(more))
        known = known.concat(more)
      }
      expect(list.listed(0, list.length).join()).toBe(known.join())
      expect(list.countBelow(PAGE + 1)).toBe(known.filter((value) => value <= PAGE).length)
      list.reverse()
      expect(known.reverse().findIndex((value, i) => list.at(i) !== value)).toBe(-1)
    }),
    { numRuns: 40 },
  )
})

test.each([-1, 5, 3 * PAGE])('nothing is kept, and nothing found, outside a list: %i', (index) => {
  const list = new Growing()
  list.set(index, 1)
  expect(list.at(index)).toBeUndefined()
})
