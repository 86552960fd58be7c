import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { permits } from '../../many-runs/search/results/challenge.ts'
import { readExperiment } from '../../testing/experiments/experiment-text.ts'
import { trial } from '../../testing/runs/trial.ts'
import { entries } from '../registry/catalogue.ts'

const lessons = entries.map(({ document }) => document)
const lesson = (id) => lessons.find((each) => each.id === id)
const byHand = { parameters: { byHand: 'on' } }

test.each([
  ['paxos', ['60s:call:P1:propose X'], 'P1 propose X: done, X'],
  ['lamport-clocks', ['600s:call:P1:local'], 'P1 local: done, 1'],
])('%s lasts until %s has settled', async (id, actions, result) => {
  expect((await readExperiment(lesson(id), actions, byHand)).operations).toContain(result)
})

test('a run by hand lasts until a delayed message has arrived', async () => {
  const actions = ['0s:call:P1:send P2', '0s:delay:P1/message.1=20s']
  expect((await readExperiment(lesson('lamport-clocks'), actions, byHand)).atMs).toBeGreaterThan(
    20_000,
  )
})

test('by hand, lost-reply has no loss of its own', () => {
  expect(trial(lesson('lost-reply'), byHand).summary.didNotApply).toEqual([])
})

test.each(['1ms:call:P1:propose', '1ms:fire:P1/propose'])('no challenge allows %s', (action) => {
  const challenges = lessons.flatMap((each) => each.challenges ?? [])
  expect(challenges.length).toBeGreaterThan(0)
  const allowing = challenges.filter(({ budget: { at: _, ...budget } }) =>
    permits(budget, parseFault(action)),
  )
  expect(allowing).toEqual([])
})

test('a call after the end of a lesson with a fixed length is reported', () => {
  const interventions = [{ time: 4000e9, action: 'call', target: 'W1', text: 'submit 20' }]
  const { summary } = trial(lesson('processor-pool'), { ...byHand, interventions })
  expect(summary.didNotApply).toHaveLength(1)
  expect(summary.refusedCalls[0].says).toMatch(/^The run ends at \d+ ms, before W1 is asked/)
})

test.each([
  ['job-as-a-group', ['0s:call:O:create', '16s:call:O:suspend 5000'], /20000 ms.*“suspend 5000”/],
  ['job-as-a-group', ['0s:call:O:create', '16s:call:O:suspend 1000'], /^$/],
  ['process-migration', ['59.99s:call:Old:migrate'], /60000 ms.*“migrate”/],
])('%s says whether its time limit cuts %j short', (id, calls, says) => {
  const { summary } = trial(lesson(id), { ...byHand, interventions: calls.map(parseFault) })
  expect(summary.cutShort ?? '').toMatch(says)
})
