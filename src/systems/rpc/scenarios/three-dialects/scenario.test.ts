import { expect, test } from 'vitest'
import { recordsOf } from '../../../../analysis/lesson/records.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { trial } from '../../../../testing/runs/trial.ts'

test('in V, the next SEND frees a saved reply, and only the last one waits for a timeout', () => {
  const parameters = { dialect: 'v', requests: 2 }
  const { trace } = trial(libraryDocument('three-dialects'), { parameters })
  const returns = recordsOf(trace, ['rpcEnded']).map(({ time }) => time)
  // The kernel reuses the client's entry for its next call, which frees the reply in it.
  const releases = recordsOf(trace, ['change:alienFor', 'replyReleased']).map(({ time }) => time)
  const [first, second] = returns.map((end) => releases.find((time) => time > end))
  expect(returns).toHaveLength(2)
  expect(first).toBeLessThan(returns[1])
  expect(second - returns[1]).toBeGreaterThan(900e6)
})
