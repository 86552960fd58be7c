import { expect, test } from 'vitest'
import { Trace } from '../trace/trace.ts'
import { whenIdle } from './slices.ts'
import { hasGrown, keepingUp } from './taking-in.ts'

test('the page is not idle before all indexes of a run have taken in what it has grown by', async () => {
  const [grown, other] = [new Trace(), new Trace()]
  const left = { stage: 3, lanes: 5, other: 2 }
  keepingUp(grown, () => --left.stage > 0)
  keepingUp(grown, () => --left.lanes > 0)
  keepingUp(other, () => --left.other > 0)
  hasGrown(grown)
  await whenIdle()
  expect(left).toEqual({ stage: 0, lanes: 0, other: 2 })
})
