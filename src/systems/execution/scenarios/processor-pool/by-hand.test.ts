// @slow
import { expect, test } from 'vitest'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { processorPool } from './document.ts'

const byHand = (actions, values = {}) =>
  readExperiment(processorPool, actions, {
    parameters: { byHand: 'on', users: 2, pool: 2, ...values },
  })
const TWO_JOBS = ['1s:call:W1:submit 20', '2s:call:W1:submit 5']
const PRIVATE = { processors: 'private' }

test('a second job waits for a private processor', async () => {
  const { operations, causes } = await byHand(TWO_JOBS, PRIVATE)
  expect(operations).toEqual([
    'W1 submit 20: done, finished on P1',
    'W1 submit 5: done, finished on P1',
  ])
  expect(causes).toMatch(/it has 1 job ahead of this one/)
})

test.each(['pooled', 'one-queue'])('%s: two jobs run side by side', async (processors) => {
  const { operations } = await byHand(TWO_JOBS, { processors })
  expect(operations.map((each) => each.slice(-2)).sort()).toEqual(['P1', 'P2'])
})

test('a job can be submitted at the very start', async () => {
  expect((await byHand(['0ms:call:W1:submit 5'])).title).toMatch(/finishes on P\d/)
})

test('the lesson’s own crash is left out, and the user’s has its effect', async () => {
  const call = '70s:call:W1:submit 5'
  expect((await byHand([call], { happens: 'server-dies' })).title).toContain('finishes on')
  const { operations, causes } = await byHand(['60s:crash:R', call])
  expect(operations).toEqual(['W1 submit 5: failed, no answer'])
  expect(causes).toContain('because the run server does not answer')
})

test('jobs before and after a restart of their workstation have separate fates', async () => {
  const { operations } = await byHand([...TWO_JOBS, '1500ms:reboot:W1', '24s:crash:P1'], PRIVATE)
  expect(operations).toEqual(['W1 submit 20: done, finished on P1', 'W1 submit 5: failed, lost'])
})

test('a job runs beside the workload', async () => {
  const { operations } = await byHand(['1s:call:W1:submit 5'], { byHand: 'off', ...PRIVATE })
  expect(operations).toContain('W1 submit 5: done, finished on P1')
  expect(operations).toContain('W1 job 1: done, finished')
})
