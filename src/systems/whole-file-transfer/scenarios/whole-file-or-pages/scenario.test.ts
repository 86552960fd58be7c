import { expect, test } from 'vitest'
import { trialDoubled } from '../../../../testing/doubled.ts'
import { records, trial } from '../../../../testing/trial.ts'
import { Kind } from '../../../../trace/kinds.ts'
import { wholeFileOrPages } from './document.ts'

test.each([
  ['pages', 8, 2],
  ['whole-file', 64, 16],
  ['immutable', 128, 0],
])('%s moves %i KB to read the start of a 64 KB file twice', (service, kilobytes, diskOps) => {
  const { summary } = trial(wholeFileOrPages, {
    parameters: { service, fileKB: 64, readPercent: 1, serverMemoryMB: 0 },
  })
  expect(summary.metrics).toMatchObject({
    dataBytesMoved: kilobytes * 1024,
    diskOps,
    recoveredState: 'new',
  })
})

test('the largest file survives a reboot, and Bullet refuses it clearly', () => {
  const { trace, summary } = trial(wholeFileOrPages, {
    parameters: { fileKB: 1024, opens: 1 },
    interventions: [{ time: 280e9, action: 'reboot', target: 'A' }],
  })
  expect(summary).toMatchObject({ violations: [], metrics: { recoveredState: 'new-new' } })
  expect(trace.string(trace.b(records(trace, Kind.note)[0]))).toMatch(/immutable.*File too large/)
})

test('two instances give no false violation', () => {
  expect(trialDoubled(wholeFileOrPages, {}, { offsetMs: 1 }).summary.violations).toEqual([])
})

test('a file too large for the only service is an error, not an empty run', () => {
  const run = (fileKB) =>
    trial(wholeFileOrPages, { parameters: { service: 'immutable', fileKB, opens: 1 } })
  expect(run(465).summary.metrics.recoveredState).toBe('new')
  expect(() => run(466)).toThrow(/up to 465 KB/)
})
