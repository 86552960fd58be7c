import { expect, test } from 'vitest'
import { partitionNodes } from './draw-cable.ts'
import { partitionWords } from './partition-words.ts'

const CABLE = { unit: 1, length: 1000, thick: 16, scale: 2, nsPerMetre: 5 }
const TAPS = [
  { name: 'S', metre: 400 },
  { name: 'A', metre: 20 },
  { name: 'B', metre: 150 },
]

test.each([
  [150.01, 'cut at 150.01 m, between B and S'],
  [149.99, 'cut at 149.99 m, between A and B'],
  [150, 'cut at 150 m, at the tap of B'],
  [5, 'cut at 5 m, beyond A'],
  [450, 'cut at 450 m, beyond S'],
])('a cut at %d m tells on which side the machines are', (metre, words) => {
  expect(partitionWords(metre, TAPS)[0]).toBe(words)
})

test('beside a tap a cut has no gap, which would hide the tap', () => {
  const [beside, apart] = partitionNodes(CABLE, [150.3, 300], TAPS).map(({ children }) =>
    children?.map(({ key }) => key),
  )
  expect(beside).toEqual(['halo', 'slash'])
  expect(apart).toContain('gap')
})

test('among many taps it keeps its gap', () => {
  const taps = Array.from({ length: 20 }, (_, i) => ({ metre: 25 * i }))
  expect(partitionNodes(CABLE, [150.3], taps)[0]?.children?.[0]?.key).toBe('gap')
})
