// @slow
import { expect, test } from 'vitest'
import { decides, stays, testReasons } from '../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'

testReasons(
  'pipeline',
  [
    [['70ms:crash:D'], {}, /stops after \d of 100/, /the next stage has not acknowledged/],
    [
      ['51.704838ms:reboot:D', '51.704838ms:isolate:D'],
      {},
      /stops after 0 of 100/,
      /its input breaks off before the end of the stream/,
    ],
    [
      ['510ms:reboot:C'],
      {},
      /delivers 9\d of 100 records$/,
      decides('C', 'loses its buffered records'),
    ],
    [['500ms:reboot:D'], {}, /100 of 100/, /loses no record/],
    [
      ['0ms:lose:B.format/send16/REPLY.1'],
      {},
      /The pipeline delivers 100 of 100 records/,
      /C resends its stored reply/,
    ],
    [
      ['3315798746ns:reboot:A'],
      {},
      stays(/delivers 100 of 100 records/),
      /comes before your change/,
    ],
  ],
  {},
  { outcomes: [] },
)

test('a stage without a buffer is drawn without one', async () => {
  const { row } = await readScreen('pipeline', [], { bufferRecords: 0, records: 10 })
  expect(row('B', 'Buffer')).toEqual(['none'])
})
