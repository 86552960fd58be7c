import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { isHeldAt, releasedAt } from '../../simulation/trace/calls.ts'
import { sandboxRun } from '../../testing/sandbox/sandbox-run.ts'
import { libraryDocument } from '../registry/catalogue.ts'

const HOLD = '0ns:hold:A.*/SEND.1'
const deposit = (hold) => sandboxRun(libraryDocument('lost-reply'), ['0ns:call:A:add 5', hold])

test('a held request and its retransmissions stay on their way, and nothing is violated', async () => {
  const { model, operations, violations } = await deposit(HOLD)
  const requests = model.unfolded.all.filter(
    ({ type, label }) => type === 'message' && /^ADD/.test(label),
  )
  expect(requests.map(({ arrivals, underWayTo }) => [arrivals, underWayTo[0].name])).toEqual(
    Array(6).fill([[], 'S']),
  )
  expect([operations(), violations]).toEqual([['add 5: fails, never executed'], []])
})

test('a request that is released after a minute is executed then, although its call has failed', async () => {
  const { operations } = await deposit(formatIntervention(releasedAt(parseFault(HOLD), 60e9)))
  expect(operations(59_000)).toEqual(['add 5: fails, but may still be executed'])
  expect(operations(61_000)).toEqual(['add 5: fails, executed once'])
})

test('a protocol’s held message is still held after a minute', async () => {
  const { operations } = await sandboxRun(libraryDocument('causal-multicast'), [
    '0ns:call:P1:multicast X',
    '0ns:hold:P1/post.1@P3',
    '60s:call:P2:multicast Y',
  ])
  expect(operations()).toEqual(['multicast X: on its way to P3', 'multicast Y: held back at P3'])
})

test('a stored hold of ten seconds can be released until it ends by itself', () => {
  const heldAt = (hold) => [9e9, 11e9].map((ns) => isHeldAt(parseFault(hold), ns))
  expect([HOLD, `${HOLD}=10s`, `${HOLD}=20s`].map(heldAt)).toEqual([
    [true, true],
    [true, false],
    [false, false],
  ])
})
