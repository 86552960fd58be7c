// @slow
import { expect, test } from 'vitest'
import { indexesOf } from '../../../analysis/api.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  readExperiment,
  statedReason,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'
import { trial } from '../../../testing/runs/trial.ts'

testReasons('how-much-of-the-wire', [
  [
    ['8.01ms:lose:S1.sender/packet9/DATA.1'],
    { overlap: 'on' },
    'S1 transfer: done',
    /it must receive #9 first.*R1’s ACK shows that #9 is missing/s,
  ],
  [
    { hardwareMicros: 2000 },
    {},
    'S1 transfer: done',
    /prepares the next packet only when the previous one has been transmitted/,
  ],
  [['10ms:crash:R1'], {}, 'S1 transfer: failed', /no ACK has come in time/],
  [['2ms:crash:S1'], {}, /S1 crashes before R1 has the whole file/],
  [
    ['30ms:reboot:R1'],
    { protocol: 'layered' },
    'S1 transfer: failed',
    /the receiving process has died/,
  ],
])

test.each(['crash', 'isolate'])('%s after the last packet loses only the ACK', async (action) => {
  const document = libraryDocument('how-much-of-the-wire')
  const { trace } = trial(document)
  const time = trace.time(indexesOf(trace, 'bulkDelivered').at(-1))
  const { title } = await readExperiment(document, [`${time}ns:${action}:S1`])
  expect(title).toBe('R1 gets the whole file, but S1 never learns that')
})

testReasons('how-much-of-the-wire', [
  [
    { receiverMicros: 2000 },
    { overlap: 'on' },
    /35.7 Mb/,
    statedReason(
      /S1 has waited for R1, because the receiver needs 2(.0)? ms to process each packet/,
    ),
  ],
])

test('the chart draws a slow receiver, and has the throughput of the metric', async () => {
  const { figure } = await readScreen('how-much-of-the-wire', [], {
    overlap: 'on',
    receiverMicros: 2000,
  })
  const { title, rows } = figure('throughput')
  expect(title).toContain('throughput 35.7 Mb/s')
  expect(rows.at(-1).label).toBe('receiver')
  expect(rows.at(-1).bars.map(({ from, to }) => to - from)).toEqual(Array(10).fill(2e6))
})
