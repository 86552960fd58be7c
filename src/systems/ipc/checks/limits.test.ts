import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { scenarios } from '../../../scenario/registry/generated/scenarios.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'

const documents = scenarios.ipc.map(({ document }) => document)
const run = (id, fault, parameters = {}) =>
  trial(
    documents.find((each) => each.id === id),
    { parameters, interventions: [parseFault(fault)] },
  ).summary

test.each([
  ['lost-reply', '3.2ms:pause:A=2000000', 'duplicate-after-expiry'],
  ['lost-reply', '0ns:delay:A.client/send1/SEND.2=2000000', 'duplicate-after-expiry'],
  ['message-exchange', '0ns:delay:A.client/send1/SEND.1=3575026', 'duplicate-not-filtered'],
  ['page-read', '0ns:delay:W.client/send4/SEND.1=3575026', 'recovery-traffic'],
  ['program-load', '0ns:lose:W.loader/send1/DATA.40', 'recovery-traffic'],
])('%s with %s reports the limit %s', (id, fault, limit) => {
  expect(run(id, fault)).toMatchObject({ violations: [], limits: [{ limit }] })
})

test.each(['delay', 'hold'])('a request that a %s keeps for 7 s is a known limit', (action) => {
  const { violations, limits } = trial(
    documents.find(({ id }) => id === 'lost-reply'),
    {
      parameters: { storage: 'disk' },
      interventions: ['1790367ns:lose:*', `202896056ns:${action}:*=7000000`].map(parseFault),
    },
  ).summary
  expect([violations, limits[0].limit]).toEqual([[], 'duplicate-after-expiry'])
})

test.each([{ duplicateTable: 'off' }, { alienRetentionMs: 20 }])(
  'a short delay does not excuse %j',
  (parameters) => {
    const { violations } = run('lost-reply', '0ns:delay:A.client/send1/SEND.2=100', parameters)
    expect(violations).toMatchObject([{ check: 'executed-at-most-once' }])
  },
)

test.each(documents)('two instances of $id violate nothing', (document) => {
  const args = (process) => (process.args.logicalId ? { logicalId: 20 } : {})
  expect(trialDoubled(document, {}, { args }).summary.violations).toEqual([])
})
