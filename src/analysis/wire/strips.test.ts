import { describe, expect, test } from 'vitest'
import { covers, stretchAt, stripsOf } from './strips.ts'

const line = { metres: 1000, nsPerMetre: 5, partitions: [] }
const signal = { source: 300, from: 1000, to: 11_000, jamFrom: Number.POSITIVE_INFINITY }

/** What the definition says: occupied where |x − x₀| ∈ [v(t − t₁)⁺, v(t − t₀)]. */
function occupied(time: number, metre: number, { source, from, to } = signal): boolean {
  const away = Math.abs(metre - source)
  return away <= (time - from) / 5 && away > (time - to) / 5
}

describe('a signal on a whole cable', () => {
  test('is where the definition puts it, at every place and moment', () => {
    const strips = stripsOf(signal, line)
    for (let time = 0; time < 16_000; time += 130)
      for (let metre = 0; metre <= 1000; metre += 7)
        expect(strips.some((s) => covers(s, 5, time, metre))).toBe(occupied(time, metre))
  })

  test('stands on the cable at a moment as far as its front has come and its tail has not passed', () => {
    const [left, right] = stripsOf(signal, line)
    if (!left || !right) throw new Error('Two strips were expected.')
    expect(stretchAt(right, 5, 1500)).toEqual([300, 400])
    expect(stretchAt(left, 5, 1500)).toEqual([300, 200])
    expect(stretchAt(left, 5, 8000)).toEqual([300, 0])
    expect(stretchAt(right, 5, 12_000)).toEqual([500, 1000])
    expect(stretchAt(right, 5, 14_600)).toBeUndefined()
    expect(stretchAt(right, 5, 999)).toBeUndefined()
  })

  test('at the end of the cable runs one way', () => {
    expect(stripsOf({ ...signal, source: 0 }, line)).toHaveLength(1)
    expect(stripsOf({ ...signal, source: 1000 }, line)).toHaveLength(1)
  })

  test('on a cable of no length is there once, at its one place', () => {
    const strips = stripsOf({ ...signal, source: 0 }, { ...line, metres: 0 })
    expect(strips).toHaveLength(1)
    expect(strips.map((s) => covers(s, 5, 5000, 0))).toEqual([true])
    expect(stretchAt(strips[0] as (typeof strips)[0], 5, 5000)).toEqual([0, 0])
  })
})

test('a jam is a strip of its own behind the frame', () => {
  const strips = stripsOf({ ...signal, jamFrom: 9000 }, line).filter((s) => s.towards === 1)
  expect(strips.map(({ from, to, jam, front, tail }) => [from, to, jam, front, tail])).toEqual([
    [1000, 9000, false, true, false],
    [9000, 11_000, true, false, true],
  ])
})

describe('a cut', () => {
  test('lets nothing past that comes while it is open, and the rest goes on', () => {
    // The cut is 200 m away: bits that left from 3,000 to 6,000 come to it while it is open.
    const partition = { metre: 500, from: 4000, to: 7000 }
    const strips = stripsOf(signal, { ...line, partitions: [partition] }).filter(
      (s) => s.towards === 1,
    )
    expect(strips.map(({ near, far, from, to }) => [near, far, from, to])).toEqual([
      [0, 200, 1000, 11_000],
      [200, 700, 1000, 3000],
      [200, 700, 6000, 11_000],
    ])
  })

  test('that stays open ends the frame there', () => {
    const partition = { metre: 500, from: 0, to: Number.POSITIVE_INFINITY }
    const strips = stripsOf(signal, { ...line, partitions: [partition] }).filter(
      (s) => s.towards === 1,
    )
    expect(strips.map(({ far }) => far)).toEqual([200])
  })
})
