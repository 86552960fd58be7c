// @slow
import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { andrewOrNfs } from './document.ts'
import { OVERTAKEN_STORE } from './overtaken-store.ts'

test('every design leaves the same files, also across a server reboot', () => {
  const tree = (design, interventions = []) => {
    const { trace } = trial(andrewOrNfs, { parameters: { design, files: 3 }, interventions })
    return new Map(
      records(trace, Kind.vnodeStored).map((i) => [trace.string(trace.b(i)), trace.a(i)]),
    )
  }
  const expected = tree('afs-2')
  expect(expected.has('/w1/a.out')).toBe(true)
  for (const design of ['afs-1', 'afs-2', 'nfs'])
    expect(tree(design, [{ time: 81e9, action: 'reboot', target: 'S' }])).toEqual(expected)
})

test('NFS is faster alone and slower under load', () => {
  const ratio = (loadUnits) =>
    trial(andrewOrNfs, { parameters: { design: 'nfs', loadUnits } }, 'nothing').summary.metrics
      .afsRatio
  expect(ratio(1)).toBeLessThan(1)
  expect(ratio(8)).toBeGreaterThan(1)
})

test('in a lasting partition the callback expires on both sides', () => {
  const { trace, summary } = trial(andrewOrNfs, {
    parameters: { callbackSeconds: 25 },
    interventions: [{ time: 20e9, action: 'cut', target: 'cable', amount: 60 }],
  })
  expect(summary.metrics.staleReads).toBe(1)
  expect(records(trace, Kind.callbackExpired)).toHaveLength(1)
  expect(trace.string(trace.b(records(trace, Kind.fileCallEnded, /^R/).at(-1)))).toBe(
    'Server not responding',
  )
})

test('a restart notice prevents stale reads', () => {
  const { summary } = trial(andrewOrNfs, {
    interventions: [{ time: 18e9, action: 'reboot', target: 'S' }],
  })
  expect(summary.metrics.staleReads).toBe(0)
})

test('two instances give no false violation', () => {
  expect(trialDoubled(andrewOrNfs, {}, { offsetMs: 1 }).summary.violations).toEqual([])
})

test.each([
  '13s:crash:Q1',
  '14150ms:reboot:Q2',
  '13s:cut:cable=60',
  '14150ms:reboot:S',
  '14s:lose:S.*/SEND.1',
])('with parallel invalidations, %s violates no invariant', (fault) => {
  const parameters = { files: 1, otherReaders: 3, fanOut: 'parallel' }
  const { violations, exercised } = runVariant('andrew-or-nfs', { parameters, faults: [fault] })
  expect(violations).toEqual([])
  expect(exercised).toContain('file-calls-finish')
})

test('the benchmark has no time if a workstation fails to finish it', () => {
  const { summary } = trial(andrewOrNfs, {
    parameters: { design: 'nfs', loadUnits: 2, files: 3 },
    interventions: [{ time: 85e9, action: 'isolate', target: 'W2' }],
  })
  expect(summary.metrics.serverCalls).toBeGreaterThan(0)
  expect(summary.metrics.benchmarkSeconds).toBeNull()
})

test('a writer whose open overtakes its own failed store reads that store later', () => {
  const { violations, limits, exercised } = runVariant('andrew-or-nfs', OVERTAKEN_STORE)
  expect(violations).toEqual([])
  expect(limits).toBeUndefined()
  expect(exercised).toContain('close-to-open')
})
