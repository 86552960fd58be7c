// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import {
  faultsIn,
  readExperiment,
  stays,
  testReasons,
} from '../../../../testing/experiments/experiment-text.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { priceOfConsistency } from './document.ts'

testReasons(
  'price-of-consistency',
  [
    [['300ms:crash:S3'], {}, stays(/^A reads v1$/), /A skips S3/, /S1, S2 and S4 have confirmed v/],
    [['281ms:reboot:S5'], { r: 1, w: 1 }, stays(/A reads v1/), /S5 crashes and restarts/],
    [
      ['320ms:crash:A'],
      {},
      /B cannot tell whether its write has committed/,
      /every write must go through A/,
    ],
    [
      ['300ms:crash:S2'],
      { r: 1, w: 5 },
      /B’s write fails, but may still take effect/,
      /only S1, S3, S4 and S5 have confirmed v2, but a write needs W = 5/,
    ],
    [
      { w: 2 },
      {},
      /B reads the stale v0 after v1 has committed/,
      /S1 and S2 have confirmed v/,
      /R \+ W = 5 is not above N = 5/,
    ],
    [
      { catchUp: 'off' },
      { happens: 'comes-back-empty' },
      /B reads the stale/,
      /S3 serves v0 at once, because this variant/,
    ],
    [
      ['206.2ms:isolate:A,S1', '1050ms:heal:cable'],
      {},
      /B reads the older v0 after v1 has been read/,
      /had not reached a write quorum/,
    ],
  ],
  { fanOut: 'parallel' },
)

const THREE_REPLICAS = { byHand: 'on', replicas: 3, r: 2, w: 2 }
const PARTITIONED = ['100ms:isolate:S1,A', '1s:call:B:write y', '2s:call:A:write x']

test.each([
  ['one', 'failed, outcome unknown'],
  ['each', 'done, y'],
])('with writers=%s, B’s write on the majority side is %s', async (writers, fate) => {
  const parameters = { ...THREE_REPLICAS, writers }
  const { title, operations } = await readExperiment(priceOfConsistency, PARTITIONED, {
    parameters,
  })
  expect(operations).toEqual([`B write y: ${fate}`, 'A write x: failed, not written'])
  expect(title).toBe('A’s write fails, and changes nothing')
})

const violationsOf = (values: object, faults: string[]): string[] =>
  trial(priceOfConsistency, {
    parameters: { ...THREE_REPLICAS, writers: 'each', writeBack: 'on', ...values },
    interventions: faults.map((each) => parseFault(each)),
  }).summary.violations.map(({ check }) => check)

test('the writes of two writers may overlap in any order', () => {
  for (const ms of [960, 985, 1000, 1015, 1040])
    for (const quorum of ['S1 S2', 'S2 S1', 'S3 S2']) {
      const writes = ['1s:call:A:write x', `${ms}ms:call:B:write y ${quorum}`]
      const calls = [
        ...(ms < 1000 ? writes.toReversed() : writes),
        '2s:call:A:read',
        '3s:call:B:read',
      ]
      expect(violationsOf({}, calls), calls.join()).toEqual([])
    }
})

test('if W is not above N/2, both sides of a partition write, and their versions conflict', () => {
  expect(violationsOf({ r: 1, w: 1 }, PARTITIONED)).toEqual(['versions-monotone'])
})

test('a replica with an empty disk catches up with the second writer too', () => {
  const faults = ['1s:call:B:write y', '2s:crash:S2', '2.1s:replace:S2/disk', '2.2s:reboot:S2']
  expect(violationsOf({}, [...faults, '4s:call:B:read S2 S3'])).toEqual([])
})

test.each([
  ['off', 'v0', /had not reached a write quorum when A read it/],
  ['on', 'x', /newest version at S2 and S3/],
])(
  'during a slow write with write-back %s, a read that follows one of x returns %s',
  async (writeBack, value, reason) => {
    const { operations, causes } = await readExperiment(
      priceOfConsistency,
      [
        '200ms:call:A:write x S1 S2',
        ...[1, 2, 3].map((copy) => `203ms:delay:A.writer-call4/send1/SEND.${copy}=150000`),
        '230ms:call:A:read S1 S3',
        '290ms:call:B:read S2 S3',
      ],
      { parameters: { byHand: 'on', replicas: 3, r: 2, w: 2, fanOut: 'parallel', writeBack } },
    )
    expect(operations).toEqual([
      'A write x S1 S2: done, x',
      'A read S1 S3: done, x',
      `B read S2 S3: done, ${value}`,
    ])
    expect(causes).toMatch(reason)
  },
)

test.each([
  ['on', ['1.143392673s:lose:A.near-call4/send1/REPLY.1'], /^A reads v1$/, /A resends READ/],
  ['off', { w: 2 }, /^B reads the older v0/, /had not reached a write quorum/],
])('after a partial write with write-back %s: %j', async (writeBack, change, fate, reason) => {
  const { title, causes } = await readExperiment(priceOfConsistency, change, {
    parameters: { fanOut: 'parallel', writeBack },
    interventions: faultsIn('206.2ms:cut:cable=125 1.05s:heal:cable'),
  })
  expect(title).toMatch(fate)
  expect(causes).toMatch(reason)
})
