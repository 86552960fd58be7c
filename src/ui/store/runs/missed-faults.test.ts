import { expect, test } from 'vitest'
import { ownInterventions } from '../../../scenario/document/binding/placed-faults.ts'
import { defaultInputs } from '../../../scenario/runner/run.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { exchange, trial } from '../../../testing/runs/trial.ts'
import { missedFaultsNotice } from './missed-faults.ts'

const lose = (target: string): Intervention => ({ time: 0, action: 'lose', target })

test.each([
  ['of a file that finds its frame', true, ['A.client/send1/SEND.1'], [], null],
  [
    'of a file that finds none',
    true,
    ['A.client/send1/ASK.1'],
    [],
    '“the scenario drops A.client/send1/ASK.1” at 0 µs had no effect in this run. The file has it under “interventions”.',
  ],
  ['of a scenario of ours', false, ['A.client/send1/ASK.1'], [], null],
  ['of a file that its reader has changed', true, ['A.client/send2/SEND.1'], ['S'], null],
  [
    'of the reader',
    true,
    [],
    ['A.client/send9/SEND.1', 'A.client/send8/SEND.1'],
    '“you drop a message” at 0 µs and 1 more had no effect in this run. Remove it from the list of your faults.',
  ],
])('a fault %s', (_, authored, placed, done, words) => {
  const document = { ...exchange(2), interventions: placed.map(lose) }
  const acts = done.map((target) =>
    target === 'S' ? { time: 0, action: 'crash', target } : lose(target),
  )
  const inputs = { ...defaultInputs(document), interventions: acts }
  const own = ownInterventions(document)
  const run = {
    inputs,
    ...trial(document, inputs),
    interventions: [...own, ...acts],
    given: own.length,
  }
  expect(missedFaultsNotice(run, authored)).toBe(words)
})

test('a fault of the lesson’s own run is not blamed on the user', () => {
  const document = exchange(2)
  const inputs = { ...defaultInputs(document), interventions: [lose('A.client/send9/SEND.1')] }
  const run = { inputs, ...trial(document, inputs) }
  expect(missedFaultsNotice(run, false)).toContain('had no effect')
  expect(missedFaultsNotice(run, false, [lose('A.client/send9/SEND.1')])).toBeNull()
})
