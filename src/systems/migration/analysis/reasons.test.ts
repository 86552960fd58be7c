// @slow
import { expect, test } from 'vitest'
import {
  decides,
  readExperiment,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'
import { processMigration } from '../scenarios/process-migration/document.ts'

testReasons(
  'process-migration',
  [
    [['327ms:reboot:C'], {}, 'Old migration: done, moves to New', decides('C', 'stops calling')],
    [
      ['1.056194812s:reboot:New'],
      {},
      'Old migration: failed, stays on Old',
      /loses the incoming copy/,
    ],
    [['500ms:crash:Old'], {}, 'Old migration: failed, is lost with Old', /only in memory/],
    [['500ms:crash:New'], {}, 'Old migration: failed, stays on Old', /failed before any handover/],
    [
      { oldCopy: 'kept' },
      {},
      'Old migration: done, resumes on both machines',
      /keeps the source copy/,
    ],
    [
      { rest: 'left' },
      {},
      'Old migration: done, moves to New with stale memory',
      /does not copy the last dirty pages/,
    ],
  ],
  { addressSpaceKB: 256 },
)

test('a source that is cut off after the handover stays in doubt', async () => {
  const { operations, decisions } = await readExperiment(
    processMigration,
    ['327.187314ms:reboot:C', '1.224480315s:isolate:Old'],
    {
      parameters: { addressSpaceKB: 256, method: 'freeze-and-copy' },
    },
  )
  expect(operations).toContain('Old migration: done, moves to New, unconfirmed')
  expect(decisions()).toContain('keeps the program frozen')
})

test('the client’s requests are one operation, which ends at the first that fails', async () => {
  const { operations } = await readExperiment(processMigration, ['2.3s:isolate:C'], {
    parameters: { addressSpaceKB: 256 },
  })
  expect(operations).toContain('C series of requests: failed, has a failed request')
})

testReasons('process-migration', [
  [
    ['1.88s:crash:New'],
    { addressSpaceKB: 256 },
    /^The program is lost with New, so C’s request fails/,
    /Old has deleted its copy/,
  ],
])

test('the warning names the client by its machine', async () => {
  const { warnings } = await readScreen('process-migration', ['1.88s:crash:New'], {
    addressSpaceKB: 256,
  })
  expect(warnings).toContain('C got no reply to request 40.')
})
