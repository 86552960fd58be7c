import { expect, test } from 'vitest'
import { RandomStream } from '../engine/random.ts'
import { BriefMap } from './brief-map.ts'

test('it agrees with a Map on values and on their order', () => {
  const random = new RandomStream(1, 'brief-map')
  const keys = [-1, 0, 1, 2]
  const brief = new BriefMap<number>()
  const map = new Map<number, number>()
  for (let step = 0; step < 500; step++) {
    const key = random.below(keys.length) - 1
    if (random.below(2) === 0) {
      brief.set(key, step % 3)
      map.set(key, step % 3)
    } else {
      expect(brief.take(key)).toBe(map.get(key))
      map.delete(key)
    }
    expect(brief.keys()).toEqual([...map.keys()])
    expect(keys.map((each) => brief.get(each))).toEqual(keys.map((each) => map.get(each)))
  }
})
