import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  readExperiment,
  statedReason,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'

const SMALL = { replicas: 4, letters: 2, lossPercent: 0 }

testReasons('ordered-multicast', [
  [
    ['0ms:lose:R2.member/letter1/REQUEST.1'],
    SMALL,
    /Every member delivers A1 in order/,
    /R2 resends A1/,
  ],
  [
    ['0ms:lose:R3.member/letter1/ORDERED.1@R4'],
    SMALL,
    /Every member delivers B1 in order/,
    /R4 asks for #1/,
  ],
  [
    ['30ms:crash:R1', '30ms:isolate:R4'],
    SMALL,
    /group stops/,
    /a new group needs 3 of the 4/,
    statedReason(/only R2 and R3 have voted/),
  ],
  [
    [
      '0ms:lose:R2.member/letter1/UNORDERED.1@R3',
      '0ms:lose:R2.member/letter1/UNORDERED.1@R4',
      '22ms:crash:R2',
    ],
    { ...SMALL, ordering: 'off' },
    /R3 and R4 never deliver A1/,
    /sends A1 only once/,
  ],
])

test.each([
  ['off', 'UNORDERED', 'missed by R3'],
  ['pb', 'ORDERED', 'delivered in order'],
])(
  'with ordering %s, a lost %s and a crashed sender leave the message %s',
  async (ordering, type, result) => {
    const calls = [`0ms:lose:R2.member/letter1/${type}.1@R3`, '1ms:call:R2:send', '5ms:crash:R2']
    const { operations } = await readExperiment(libraryDocument('ordered-multicast'), calls, {
      parameters: { byHand: 'on', ordering, replicas: 3 },
    })
    expect(operations).toEqual([`R2 send: done, ${result}`])
  },
)
