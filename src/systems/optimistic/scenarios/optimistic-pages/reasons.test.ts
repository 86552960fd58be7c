import { expect, test } from 'vitest'
import {
  decides,
  readExperiment,
  statedReason,
  testReasons,
} from '../../../../testing/experiments/experiment-text.ts'
import { optimisticPages } from './document.ts'

test.each([
  ['C1', 'C2', 'done, committed', 'C1, which committed first, wrote no page that C2 read'],
  ['C2', 'C1', 'failed, aborted', 'C1 read page 0 before C2 committed a write to it'],
])('C1 reads what C2 writes, and %s commits before %s', async (first, last, fate, reason) => {
  const { operations, causes } = await readExperiment(
    optimisticPages,
    [
      '100ms:call:C1:read 0',
      '100ms:call:C1:write 1 5',
      '200ms:call:C2:write 0 7',
      `400ms:call:${first}:commit`,
      `800ms:call:${last}:commit`,
    ],
    { parameters: { byHand: 'on' } },
  )
  expect(operations.slice(3)).toEqual([
    `${first} commit: done, committed`,
    `${last} commit: ${fate}`,
  ])
  expect(causes).toContain(reason)
})

testReasons('optimistic-pages', [
  [
    ['170ms:reboot:F'],
    {},
    /C1 cannot tell/,
    /loses the private versions.*F no longer has its private version/s,
  ],
  [['1900ms:crash:B'], {}, /C1’s booking fails/, /its call to F has failed/],
  [
    ['379ms:crash:C1'],
    {},
    'C1 booking: done, committed, but not confirmed',
    statedReason(/F commits C1/),
  ],
  [['179ms:isolate:B'], {}, /cannot tell|fail/, /from F does not reach B/],
  [
    ['170ms:crash:C1'],
    {},
    /C1’s booking is cut short by a crash/,
    decides('C1', 'leaves no lock behind'),
  ],
])

test.each([
  [{ validation: 'off' }, 'a lost update'],
  [{ validation: 'writes', workload: 'write-skew' }, 'write skew'],
  [{ testAndSet: 'split' }, 'a lost commit'],
])('%j is told as %s', async (values, harm) => {
  expect((await readExperiment(optimisticPages, values)).title).toBe(
    `C2’s booking commits, and causes ${harm}`,
  )
})
