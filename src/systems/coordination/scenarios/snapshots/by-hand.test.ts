// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { valuesOf } from '../../../../scenario/document/parameters.ts'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

const byHand = (calls, values = {}) =>
  readExperiment(document, calls, { parameters: { byHand: 'on', ...values } })

test.each([
  ['on', 'The snapshot holds $300'],
  ['off', 'The snapshot holds $275, not $300, because it misses the $25 from B2 to B1'],
])('a transfer crosses the cut, with recording %s', async (recording, title) => {
  expect(
    await byHand(['1ms:call:B2:transfer B1 25', '2ms:call:B1:snapshot'], { recording }),
  ).toMatchObject({ title })
})

test('a restart after the snapshot begins no second one', async () => {
  const { operations } = await readExperiment(document, ['60ms:reboot:B2'])
  expect(operations).toEqual(['B1 snapshot: done, $300'])
})

const SNAPSHOT = '1ms:call:B3:snapshot'
const TRANSFER = '1ms:call:B3:transfer B1 30'

test.each([
  [[TRANSFER, SNAPSHOT], /at B1|in the channel/],
  [[SNAPSHOT, TRANSFER], /at its sender/],
  [[TRANSFER, SNAPSHOT, TRANSFER], /at its sender/],
])('the figure’s cut agrees with the recorded balances after %j', async (calls, counted) => {
  for (const seed of [1, 2, 3, 4]) {
    const interventions = calls.map(parseFault)
    const run = trial(document, { seed, interventions, parameters: { byHand: 'on' } })
    const { events, messages, cuts, lanes } = (await figureOf(run, 'transfers'))()
    const balances = { B1: 100, B2: 100, B3: 100 }
    for (const { from, to } of messages) {
      const ends = [from, to].map((id) => events.find((each) => each.id === id))
      const [left, arrived] = ends.map(({ lane, at }) => at < cuts[0].at[lanes.indexOf(lane)])
      expect(arrived && !left).toBe(false)
      balances.B3 -= 30 * left
      balances.B1 += 30 * arrived
    }
    for (const { lane, text } of events) if (text) expect(text).toBe(`$${balances[lane]}`)
    expect(run.summary.metrics.last_transfer).toMatch(counted)
  }
})

test('the banks start with the balances of an exercise', async () => {
  const calls = ['1ms:call:B1:transfer B2 400', '1ms:call:B2:snapshot', '1ms:call:B1:snapshot']
  const { title, causes } = await byHand(calls, { balances: '1000,500' })
  expect(title).toBe('The snapshot holds $1500')
  for (const fact of [
    'B1 records its balance of $600',
    'B2 records its balance of $500',
    'B2 records $400 in transit',
    'B3 records its balance of $0',
  ])
    expect(causes).toContain(fact)
})

test('balances keep their order, may repeat, and are at most three', () => {
  expect(valuesOf(document, { balances: '70, 5, 70' }).balances).toBe('70,5,70')
  expect(() => valuesOf(document, { balances: '1,2,3,4' })).toThrow('1 to 3 numbers, not 4')
})
