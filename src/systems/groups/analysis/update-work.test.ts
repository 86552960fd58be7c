import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { readExperiment, testReasons } from '../../../testing/experiments/experiment-text.ts'

testReasons('first-reply', [
  [
    ['0ms:lose:A.client/send1/SEND.1@S3'],
    { lossPercent: 0 },
    /OK, but S3 misses update #1/,
    /a group Send ends at the first reply/,
  ],
  [
    ['0ms:lose:A.client/send1/SEND.1'],
    { lossPercent: 0 },
    /Every member receives update #1/,
    /resends UPDATE #1, because no reply/,
  ],
  [
    ['1ms:isolate:A'],
    { lossPercent: 0 },
    /failure, and all replicas miss update #1/,
    /gives up on UPDATE #1/,
  ],
  [
    { duplicates: 'off' },
    { lossPercent: 0, members: 1, serviceSpreadMs: 50, retransmitMs: 20 },
    /more than once/,
    /takes UPDATE #\d+ for a new request/,
  ],
])

test('the list quotes the reply to the update of the headline', async () => {
  const { title, causes } = await readExperiment(
    libraryDocument('first-reply'),
    ['0ms:isolate:S3'],
    {
      parameters: { lossPercent: 0 },
    },
  )
  expect(title).toBe('A reports OK, but S3 misses update #1')
  expect(/has answered UPDATE #\d+/.exec(causes)?.[0]).toBe('has answered UPDATE #1')
})

test('a group Send reaches a replica only while it is a member', async () => {
  const calls = ['1ms:call:S1:leave', '5ms:call:A:send', '700ms:call:S1:join', '705ms:call:A:send']
  const { operations } = await readExperiment(libraryDocument('first-reply'), calls, {
    parameters: { byHand: 'on', members: 1 },
  })
  expect(operations).toEqual([
    'S1 leave: done, left',
    'A send: failed, failed, missed by all replicas',
    'S1 join: done, joined',
    'A send: done, OK, reaches every member',
  ])
})
