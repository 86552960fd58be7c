import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { readExperiment, testReasons } from '../../../testing/experiments/experiment-text.ts'

// Without the lesson's own text for this change, the screen must quote the server's reason.
testReasons(
  'forged-capability',
  [
    [
      { checkField: 'on' },
      { checkField: 'off' },
      /Mallory’s write is refused/,
      /S refuses Mallory’s request, because the capability’s check field does not match/,
    ],
  ],
  {},
  { outcomes: [] },
)

testReasons('secure-rpc', [
  [{ encryption: 'off' }, { calls: 2 }, /Eve reads/, /can read an unencrypted packet/],
  [['1ms:isolate:S'], {}, /fail/, /no valid result has come/],
  [['6ms:lose:A.client/call1/RESULT.1'], {}, /call 1 returns/, /S resends its stored result/],
  [
    ['200ms:reboot:S'],
    { calls: 1, challenge: 'off' },
    /repeated call/,
    /forgets the conversation.*without a challenge/s,
  ],
  [{ sequenceCheck: 'off' }, {}, /repeated call/, /without a check of sequence numbers/],
  [['20ms:isolate:Eve'], {}, /attack achieves nothing/, /from Eve does not reach S/],
])

test('the refusal of a forged capability is no failure', async () => {
  const { operations } = await readExperiment(libraryDocument('forged-capability'), { reads: 2 })
  expect(operations).toContain('Mallory write: done, refused')
})
