import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'
import { immutableVersions } from './immutable-versions/document.ts'
import { swapTheName } from './swap-the-name/document.ts'

const run = (document, parameters, ...faults) =>
  trial(document, { parameters, interventions: faults.map(parseFault) })

test.each(['R2', 'F1'])('rebooting %s does not change the state of the name', (host) => {
  expect(run(swapTheName, {}, `5s:reboot:${host}`).summary.metrics.recoveredState).toBe('new')
})

test('a save fails visibly if the file server crashes before the commit', () => {
  const { trace, summary } = run(swapTheName, {}, '4080ms:crash:F1')
  expect(summary.violations).toEqual([])
  expect(trace.b(records(trace, Kind.saveEnded, /^E1/)[1])).toBe(0)
})

test('a write that the disk tears silently is a known limit, not a fault of redo', () => {
  const interventions = [parseFault('1.634835706s:tear:D2/disk')]
  const { summary } = trial(swapTheName, { seed: 618, interventions }, 'nothing', { checks: true })
  expect(summary.violations).toEqual([])
  expect(summary.limits).toMatchObject([
    { check: 'roll-forward-idempotent', limit: 'disk-data-lost' },
  ])
})

test('two directories and two file services are judged separately', () => {
  expect(trialDoubled(swapTheName).summary).toMatchObject({
    violations: [],
    metrics: { lostUpdates: 0, namesForked: 0 },
  })
  expect(trialDoubled(immutableVersions).summary).toMatchObject({
    violations: [],
    metrics: { versionsMixed: 1 },
  })
})
