/** Runs in which a second failure strikes during the recovery from the first. */
import { describe, expect, test } from 'vitest'
import { chipText } from '../../../analysis/lesson/figure.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { orderedMulticast } from './ordered-multicast/document.ts'
import { tokenSite } from './token-site/document.ts'

const inputsOf = (parameters, faults) => ({
  parameters: { lossPercent: 0, ...parameters },
  interventions: faults.split(' ').map(parseFault),
})

function outcomeOf(document, parameters, faults) {
  const { trace, summary } = trial(document, inputsOf(parameters, faults))
  const logs = {}
  for (const { host, message } of recordsOf(trace, ['logged']))
    logs[host] = logs[host] ? `${logs[host]} ${message}` : message
  expect(summary).toMatchObject({ endReason: 'quiescent', violations: [], didNotApply: [] })
  const limits = [...new Set(summary.limits?.map(({ limit }) => limit))]
  return { logs, limits }
}

const THREE = { letters: 2, replicas: 3, resilience: 1 }
const FOUR = { ...THREE, replicas: 4 }
const THREE_VIEWS =
  '61ms:isolate:R1 100ms:pause:R1=7000000 615ms:heal:cable 615ms:isolate:R3 7.2206s:heal:cable 7.2206s:isolate:R4'
const INTERRUPTED_FETCH =
  '23210134ns:pause:R1=1500000 574383955ns:lose:* 1546314295ns:pause:R2=800000'

describe('a new sequencer needs ACKs for what it inherits', () => {
  test('so one that is cut off at once delivers nothing that the next view lacks', () => {
    const all = 'B1 A1 B2 A2'
    expect(outcomeOf(orderedMulticast, FOUR, THREE_VIEWS)).toEqual({
      logs: { R1: all, R2: all, R3: all, R4: 'B1 A1' },
      limits: ['no-majority'],
    })
  })

  test('in a group of three too', () => {
    const faults =
      '23210134ns:pause:R1=1500000 574383955ns:isolate:R2 7179135214ns:heal:cable 7179135214ns:isolate:R3'
    expect(outcomeOf(orderedMulticast, THREE, faults)).toEqual({
      logs: { R1: 'B1 A1 A2', R2: 'B1 A1 A2', R3: 'B1' },
      limits: ['no-majority'],
    })
  })

  test('so in the lesson R3 delivers C1 only after R2 has entered the view', () => {
    const parameters = { ...FOUR, lossPercent: 0, happens: 'sequencer-crashes' }
    const { trace } = trial(orderedMulticast, { parameters })
    const events = recordsOf(trace, ['installed', 'logged'])
      .filter(({ type, message }) => type === 'installed' || message === 'C1')
      .map(({ host, type }) => `${host} ${type}`)
    expect(events.slice(0, 5)).toEqual([
      'R1 logged',
      'R3 installed',
      'R2 installed',
      'R4 installed',
      'R3 logged',
    ])
  })
})

describe('a member that is catching up votes with its old history', () => {
  test('in a sequencer group', () => {
    const all = 'B1 A1 B2 A2'
    expect(outcomeOf(orderedMulticast, THREE, INTERRUPTED_FETCH)).toEqual({
      logs: { R1: all, R2: all, R3: all },
      limits: [],
    })
  })

  test('in a ring', () => {
    const faults =
      '21862035ns:isolate:R2 575506252ns:heal:cable 575506252ns:isolate:R1 575730436ns:heal:cable 581599428ns:pause:R1=800000'
    const all = 'B1 A1 C1'
    expect(outcomeOf(tokenSite, { letters: 3, sites: 3 }, faults)).toEqual({
      logs: { R1: all, R2: all, R3: all },
      limits: [],
    })
  })
})

test('a ring need not inherit from one that only its founder has entered', () => {
  const faults = '240001ns:pause:R1=800000 571991755ns:isolate:R2'
  expect(outcomeOf(tokenSite, { letters: 3, sites: 3 }, faults)).toEqual({
    logs: { R1: 'A1 B1 C1', R3: 'A1 B1 C1' },
    limits: ['no-majority'],
  })
})

test('a view with r members or fewer delivers what all of them have', () => {
  const all = 'B1 A1 B2 A2'
  expect(outcomeOf(orderedMulticast, { ...FOUR, resilience: 3 }, '40ms:crash:R1')).toEqual({
    logs: { R1: 'B1 A1', R2: all, R3: all, R4: all },
    limits: [],
  })
})

test.each([
  [FOUR, THREE_VIEWS],
  [THREE, INTERRUPTED_FETCH],
])('a member holds back no message that it has delivered or discarded', async (values, faults) => {
  const { model } = await explainedRun(orderedMulticast, inputsOf(values, faults))
  for (const { stageRows } of model.cards.filter(({ name }) => name !== 'R4')) {
    const historyOf = (name) => stageRows.find(({ label }) => label === name).history
    const waiting = historyOf('Waiting')
    expect(waiting.some(({ chips }) => chips.length > 0)).toBe(true)
    expect(waiting.at(-1).chips).toEqual([])
    for (const { at, chips } of waiting) {
      const delivered = historyOf('Updates').findLast((each) => each.at <= at).chips
      for (const chip of chips)
        expect(delivered.map(chipText)).not.toContain(chipText(chip).split(' ')[1])
    }
  }
})
