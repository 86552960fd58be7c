import { expect, test } from 'vitest'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import {
  faultsIn,
  readExperiment,
  statedReason,
  testReasons,
} from '../../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'

testReasons(
  'half-done-work',
  [
    [
      ['170ms:crash:F'],
      { atomic: 'off' },
      'C transfer: done, stores 1 of 3 writes',
      statedReason(/each write goes to the disk on its own/),
    ],
    [['170ms:crash:F'], {}, 'C transfer: waiting, a redo', /gives up the audit/],
    // The crash comes during the journal's one sector, and just after it.
    [['155ms:crash:F'], {}, 'C transfer: waiting, a redo', /gives up the audit/],
    [['155.3ms:crash:F'], {}, 'C transfer: waiting, a redo', /gives up the audit/],
    [['170ms:reboot:F'], {}, 'C transfer: done, stores all 3 writes', /F redoes 3 writes/],
    [['151ms:reboot:F'], {}, 'C transfer: failed, no effect', /stays in memory until COMMIT/],
    [
      ['300ms:reboot:F'],
      { atomic: 'off', writePolicy: 'back' },
      'C transfer: done, lost',
      /loses its cache/,
    ],
    [['300ms:wreck:F/disk'], {}, 'C transfer: failed, data lost', /the only copy/],
    [['300ms:reboot:C'], {}, /^C’s audit does not take place$/, /^C crashes and restarts/m],
    [['50ms:crash:F'], {}, 'C transfer: failed, no effect', /cannot read the old values/],
    [{ ending: 'abort' }, {}, 'C transfer: failed, aborted', /ends the transaction with ABORT/],
  ],
  { failAtMs: 0 },
)

test('a longer recovery is no delay for a client that has had its OK', async () => {
  const before = { parameters: { recovery: 'replay' } }
  const faults = ['290ms:crash:F', '300ms:reboot:F']
  const { operations, rows } = await readExperiment(
    libraryDocument('half-done-work'),
    faults,
    before,
  )
  expect(operations).toContain('C transfer: done, stores all 3 writes')
  expect(rows).toEqual([])
})

test('a restart after the abort does not move the end of the transfer', async () => {
  const endOf = async (interventions) => {
    const { model } = await explainedRun(libraryDocument('half-done-work'), {
      parameters: { ending: 'abort', recovery: 'replay' },
      interventions,
    })
    return model.trace.time(model.work().operations[0].end)
  }
  expect(await endOf(faultsIn('238.791668ms:reboot:F'))).toBe(await endOf([]))
})
