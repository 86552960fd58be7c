import { expect, test } from 'vitest'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'
import { firstReply } from '../scenarios/first-reply/document.ts'

import { jobAsAGroup } from '../scenarios/job-as-a-group/document.ts'
import { kOfNReplies } from '../scenarios/k-of-n-replies/document.ts'

const at = (ms, action, target, amount) => ({
  time: Math.round(ms * 1e6),
  action,
  target,
  ...(amount ? { amount } : {}),
})
const restarting = (document) => ({
  ...document,
  processes: document.processes.map((each) => ({ ...each, restarts: true })),
})

const entries = import.meta.glob('../scenarios/*/entry.ts', { eager: true, import: 'entry' })

test.each(Object.values(entries).map(({ document }) => document))(
  'two instances of $id are independent',
  (document) => {
    expect(trialDoubled(document, {}, { offsetMs: 1 }).summary.violations).toEqual([])
  },
)

test.each([
  [
    'workers give up during a partition',
    jobAsAGroup,
    [at(50, 'cut', 'cable', 75), at(50, 'slow', 'W1', 20), at(2500, 'heal', 'cable')],
  ],
  ['the master restarts with a new map', restarting(jobAsAGroup), [at(60, 'reboot', 'W1')]],
])('the search finds the optimum after %s', (_, document, interventions) => {
  const { trace, summary } = trial(document, { parameters: { suspendAtMs: 0 }, interventions })
  expect(records(trace, Kind.searchEnded)).toHaveLength(1)
  expect(summary.violations).toEqual([])
})

test('a restarted client’s updates are not mistaken for resends', () => {
  const { summary } = trial(restarting(kOfNReplies), {
    parameters: { lossPercent: 0 },
    interventions: [at(150, 'reboot', 'A')],
  })
  expect(summary).toMatchObject({
    violations: [],
    metrics: { memberState: 6, duplicateUpdates: 0 },
  })
})

test('k-distinct checks every update, not only the first success', () => {
  const { summary } = trial(kOfNReplies, {
    parameters: { lossPercent: 0, members: 3, k: 3, counts: 'replies' },
    interventions: [at(50, 'crash', 'R1')],
  })
  expect(summary.violations.map(({ check }) => check)).toContain('k-distinct')
})

test.each([
  [
    'filter-entry-expired',
    firstReply,
    { members: 1, lossPercent: 0 },
    [at(0, 'delay', '*/SEND.1', 9e6)],
  ],
  ['presumed-dead', jobAsAGroup, { suspendAtMs: 0, destroyAtMs: 200 }, [at(190, 'isolate', 'O')]],
  ['no-workers', jobAsAGroup, { workers: 1 }, [at(50, 'destroy', 'W1.worker')]],
  [
    'left-suspended',
    jobAsAGroup,
    { workers: 2 },
    [at(120, 'cut', 'cable', 40), at(6500, 'heal', 'cable')],
  ],
])('names the limit %s', (limit, document, parameters, interventions) => {
  const { summary } = trial(document, { parameters, interventions }, 'summaries')
  expect(summary.violations).toEqual([])
  expect(summary.limits.map((each) => each.limit)).toContain(limit)
})

test('a sender that is never resumed is a named limit, not a stuck Send', () => {
  const { summary } = trial(jobAsAGroup, {
    seed: 420,
    interventions: [at(100.53449, 'pause', 'W3', 5_490_546)],
  })
  expect(summary.violations.map(({ check }) => check)).toEqual(['job-gone'])
  expect(summary.limits).toMatchObject([{ check: 'quiesces', limit: 'left-suspended' }])
})

test('one acknowledgement does not excuse a survivor across a partition', () => {
  const parameters = { suspendAtMs: 0, destroyAtMs: 200 }
  const interventions = [at(190, 'isolate', 'W1')]
  const { summary } = trial(jobAsAGroup, { parameters, interventions })
  expect(summary.violations.map(({ says }) => says)).toEqual([
    expect.stringContaining('W1.master is alive'),
    expect.stringContaining('W1.worker is alive'),
  ])
})
