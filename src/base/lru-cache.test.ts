import { expect, test } from 'vitest'
import { LruCache } from './lru-cache.ts'

test('the entry that was set longest ago is evicted', () => {
  const cache = new LruCache(2).set('a', 1).set('b', 2).set('a', 3)
  expect([cache.get('b'), cache.oldestKey()]).toEqual([2, 'b'])
  expect([...cache.set('c', 4)]).toEqual([
    ['a', 3],
    ['c', 4],
  ])
})
