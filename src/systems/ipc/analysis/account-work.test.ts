import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import {
  readExperiment,
  statedReason,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { records, trial } from '../../../testing/runs/trial.ts'

testReasons('lost-reply', [
  [['50ms:crash:S'], {}, /fails, although it is executed once/, /loses the balance.*gives up/s],
  [['0ms:crash:S'], {}, /fails, and it is never executed/, /gives up on LOOKUP/],
  [['50ms:crash:A'], {}, /A crashes, but ADD 5 is executed once/, /S executes/],
  [['50ms:reboot:S'], {}, /told 105, but the crash has erased/, /stored reply/],
  [['50ms:reboot:S'], { duplicateTable: 'volatile' }, /executed twice/, /crash erased its record/],
  [
    ['50ms:isolate:S'],
    { duplicateTable: 'off' },
    /executed once/,
    /A gives up on ADD 5/,
    statedReason(/without a duplicate filter/),
  ],
  [['50ms:reboot:S'], { duplicateTable: 'off' }, /executed twice/, /has kept no record/],
  [
    ['12ms:reboot:S', '104.102829ms:isolate:S'],
    { duplicateTable: 'volatile' },
    /fails, although it is executed twice/,
    /^(?!.*5 times).*takes ADD 5 \(#1\) for a new request/s,
  ],
  [
    { alienRetentionMs: 20 },
    {},
    /executed twice and returns 110/,
    /its record of the first copy for only 20/,
  ],
])

test.each([
  ['off', 10],
  ['kept', 20],
])(
  'with the filter %s, a read after a late copy of a write returns %i',
  async (duplicateTable, value) => {
    const calls = [
      '0ms:delay:A.client-user/send1/SEND.1=300ms',
      '1ms:call:A:set 10',
      '150ms:call:A:set 20',
      '400ms:call:A:get',
    ]
    const { operations } = await readExperiment(libraryDocument('lost-reply'), calls, {
      parameters: { byHand: 'on', duplicateTable },
    })
    expect(operations).toEqual([
      'A set 10: done, 10',
      'A set 20: done, 20',
      `A get: done, ${value}`,
    ])
  },
)

test.each([
  ['hold', 250],
  ['delay', 100],
])('after a %s of 250 ms, the first copy arrives after %i ms', (action, ms) => {
  const calls = [`0ms:${action}:A.client-user/send1/SEND.1@S=250ms`, '0ms:call:A:add 5']
  const { trace } = trial(libraryDocument('lost-reply'), {
    parameters: { byHand: 'on' },
    interventions: calls.map(parseFault),
  })
  const atMs = trace.time(records(trace, Kind.received)[0]) / 1e6
  expect(atMs).toBeGreaterThan(ms)
  expect(atMs).toBeLessThan(ms + 10)
})

const UNANSWERED = ['0ms:call:A:add 5', '0ms:lose:A.client-user/send1/REPLY.1', '50ms:reboot:S']
const ANSWERED = ['0ms:call:A:add 5', '50ms:reboot:S']
const LOST = [
  ['105 (update lost)', '100 (lacks ADD 5)'],
  'GET returns 100, without the acknowledged ADD 5',
]

test.each([
  [
    'volatile',
    UNANSWERED,
    ['105 (executed twice)', '105'],
    'ADD 5 is executed twice and returns 105',
  ],
  ['kept', UNANSWERED, ...LOST],
  ['kept', ANSWERED, ...LOST],
  ['kept', [...ANSWERED, '200ms:call:A:set 7'], ['105 (update lost)', '7', '7'], 'GET returns 7'],
])(
  'by hand, with the filter %s, %j names each harm',
  async (duplicateTable, entries, cells, headline) => {
    const { rows, title } = await readExperiment(
      libraryDocument('lost-reply'),
      [...entries, '900ms:call:A:get'],
      {
        parameters: { byHand: 'on', duplicateTable },
      },
    )
    expect([rows.map((row) => row.split('→ ')[1]), title]).toEqual([cells, headline])
  },
)
