import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { lamportClocks } from '../../testing/fixtures/templates.ts'
import { trial } from '../../testing/runs/trial.ts'
import { observedValue, resultsFor, variableNames } from './observed.ts'
import { answerOf } from './predictions.ts'

const { document } = loadDocument(lamportClocks, { hosts: HOST_LIMITS.file })
const run = trial(document)
const received = { to: { kind: 'scriptMarked', entity: 'P2.node', nth: 2 } }
const variable = 'P2.node/clock'

test('a variable is read where the answer appears', () => {
  expect(variableNames(run)).toContain(variable)
  const at = (reveal) => observedValue(run, { variable, reveal })
  expect([at({ to: { ms: 0 } }), at(received), at(undefined)]).toEqual([null, 5, 6])
  const choices = [5, 6].map((value) => ({ test: { is: '=', value } }))
  const question = { variable, reveal: received, choices }
  expect(answerOf(question, resultsFor(question, run, {}))).toEqual({ choice: 0, value: 5 })
})

test('an invariant holds until it is violated', () => {
  const faulty = trial(document, { parameters: { rule: 'ignore' } })
  const invariant = 'clock-condition'
  expect([
    observedValue(run, { invariant }),
    observedValue(faulty, { invariant, reveal: { to: { ms: 1 } } }),
    observedValue(faulty, { invariant }),
  ]).toEqual(['holds', 'holds', 'violated'])
})

test('a marked choice is correct in any run', () => {
  expect(answerOf({ choices: [{ correct: false }, { correct: true }] }, {}).choice).toBe(1)
})
