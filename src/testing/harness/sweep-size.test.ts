import { afterEach, beforeEach, expect, test } from 'vitest'
import {
  sampleOf,
  sampleOfLessons,
  spreadSeeds,
  sweepCases,
  sweepSize,
  TURNS,
} from './sweep-size.ts'

const { env } = process
const given = { FULL: env.ONE_MACHINE_FULL, NAMED: env.ONE_MACHINE_NAMED }
function choose({ FULL = '', NAMED = '' }) {
  Object.assign(env, { ONE_MACHINE_FULL: FULL, ONE_MACHINE_NAMED: NAMED })
}
beforeEach(() => choose({}))
afterEach(() => choose(given))

const upTo = (last) => Array.from({ length: last }, (_, i) => i + 1)
const ascending = (numbers) => numbers.toSorted((a, b) => a - b)
const turnsFrom = (first) => upTo(TURNS).map((i) => first + i)
const lessons = upTo(80).map((number) => ({ id: `lesson-${number}` }))

test('a sweep has its own two sizes, and needs both', () => {
  expect(sweepSize({ tiers: 3, full: 4 })).toBe(3)
  expect(() => sweepSize(4)).toThrow('A sweep needs sizes')
  choose({ FULL: '1' })
  expect(sweepSize({ tiers: 3, full: 4 })).toBe(4)
})

test('spread seeds span their range, vary in their remainders, and take turns', () => {
  const sizes = { tiers: 12, full: 60 }
  const samples = turnsFrom(7).map((turn) => spreadSeeds(sizes, turn))
  for (const seeds of samples) {
    expect(Math.max(...seeds) - Math.min(...seeds)).toBeGreaterThan(45)
    for (const divisor of [2, 3, 4, 5])
      expect(new Set(seeds.map((seed) => seed % divisor)).size).toBe(divisor)
  }
  expect(ascending(samples.flat())).toEqual(upTo(60))
  choose({ FULL: '1' })
  expect(ascending(spreadSeeds(sizes, 3))).toEqual(upTo(60))
})

test.each([1, 3, 5, 6, 14])('each turn takes as many of %i cases, and five take all', (count) => {
  const samples = turnsFrom(2).map((turn) => sweepCases(upTo(count), turn))
  for (const cases of samples) expect(cases).toHaveLength(Math.ceil(count / TURNS))
  expect(new Set(samples.flat())).toEqual(new Set(upTo(count)))
})

test('each lesson has one turn in five, which a new lesson does not change', () => {
  const samples = turnsFrom(4).map((turn) => sampleOfLessons(lessons, turn))
  expect(samples.flat()).toHaveLength(lessons.length)
  expect(new Set(samples.flat())).toEqual(new Set(lessons))
  const added = { id: 'new-lesson' }
  for (const turn of turnsFrom(0))
    expect(sampleOfLessons([added, ...lessons], turn).filter((each) => each !== added)).toEqual(
      sampleOfLessons(lessons, turn),
    )
})

test.each(['NAMED', 'FULL'])('with ONE_MACHINE_%s, no lesson or answer is left out', (name) => {
  choose({ [name]: '1' })
  expect(sampleOfLessons(lessons)).toEqual(lessons)
  expect(sampleOf(upTo(9))).toEqual(upTo(9))
})
