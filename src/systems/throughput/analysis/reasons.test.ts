import { expect, test } from 'vitest'
import { indexesOf } from '../../../analysis/api.ts'
import { libraryDocument } from '../../../registry/catalogue.ts'
import { testReasons, told } from '../../../testing/told.ts'
import { trial } from '../../../testing/trial.ts'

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
    /nothing restarts the receiving process/,
  ],
])

test.each(['crash', 'isolate'])('%s after the last packet loses only the ACK', async (action) => {
  const document = libraryDocument('how-much-of-the-wire')
  const { trace } = trial(document)
  const time = trace.time(indexesOf(trace, 'bulkDelivered').at(-1))
  const { title } = await told(document, [`${time}ns:${action}:S1`])
  expect(title).toBe('R1 gets the whole file, but S1 never learns that')
})
