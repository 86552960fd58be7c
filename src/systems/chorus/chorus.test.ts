import { expect, test } from 'vitest'
import { metricsOf, testExtremes } from '../../testing/runs/scenario-tests.ts'
import { document } from './scenarios/chorus-ports/document.ts'

testExtremes(document)

test.each(['port', 'functional', 'associative', 'exclusive', 'broadcast'])(
  '%s addressing reaches the right number of actors',
  (addressing) => {
    for (const call of ['send', 'rpc'])
      expect(metricsOf(document, { addressing, call, members: 6 })).toMatchObject({
        requestsLost: 0,
        deliveriesPerMessage: addressing === 'broadcast' ? 6 : 1,
      })
  },
)

test.each([5, 20, 60])('a move at %d ms loses exactly the queue that it leaves', (migrateAtMs) => {
  const load = { migrateAtMs, sendsPerSecond: 500, messages: 40 }
  const left = metricsOf(document, { ...load, migration: 'left' })
  expect(left.requestsLost).toBe(left.queueAtMove)
  expect(metricsOf(document, load).requestsLost).toBe(0)
})
