import { expect, test, vi } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { defaultInputs, runScenario } from '../../scenario/runner/run.ts'
import { derivedMetrics } from './derive.ts'

test('a search over a parameter sends a heartbeat for each of its runs', () => {
  const document = libraryDocument('four-notations')
  const alive = vi.fn()
  derivedMetrics(document, defaultInputs(document), alive)
  // Bisecting 1,024 grain sizes.
  expect(alive.mock.calls.length).toBeGreaterThanOrEqual(10)
})

test('the second run of a pair metric sends heartbeats', () => {
  const pair = { metric: 'framesSent', against: { n: 10, m: 3 } }
  const document = { ...libraryDocument('byzantine-generals') }
  document.metrics = [...document.metrics, { name: 'ratio', kind: 'pair', label: 'Ratio', pair }]
  const heartbeat = vi.fn()
  const { metrics } = runScenario(
    document,
    defaultInputs(document),
    { level: 'nothing' },
    { heartbeat },
  )
  expect(metrics.ratio).toBe(9 / 3609)
  expect(heartbeat).toHaveBeenCalled()
})
