import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../../testing/runs/two-instances.ts'
import { hostSelection } from './document.ts'

const run = (parameters, ...faults) =>
  trial(hostSelection, { parameters, interventions: faults.map(parseFault) }, 'summaries', {
    derived: false,
  })

test('the user gets an error if the run server is down', () => {
  const { summary } = run({ policy: 'polled' }, '1s:crash:R')
  expect([summary.violations, summary.metrics.usersTold]).toEqual([[], 1])
})

test('two groups of hosts are checked separately', () => {
  expect(trialDoubled(hostSelection).summary.violations).toEqual([])
})

test('a run server needs no offers', () => {
  expect(run({ policy: 'polled' }).summary.violations).toEqual([])
})

test('a START delayed past the duplicate filter is a named limit', () => {
  const { summary } = run({}, '0ns:delay:U1.user/send2/SEND.1=4000000')
  expect(summary.violations).toEqual([])
  expect(summary.limits[0]).toMatchObject({ check: 'starts-once', limit: 'duplicate-after-expiry' })
})
