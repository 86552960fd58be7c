import { expect, test } from 'vitest'
import { explain } from '../../../explanation/explain.ts'
import { NO_CHANGE } from '../../../explanation/headline.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { faultsIn } from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { harmSentence } from './harms.tsx'

const BOTH = 'Both X and Y are chosen'

test.each([
  ['2ms:crash:A1', NO_CHANGE, `**Violation**, also without your change: ${BOTH}.`],
  ['26ms:crash:A3', NO_CHANGE, `**Violation** before your change: ${BOTH}.`],
  [
    '5ms:crash:P1',
    'X is chosen although P1 crashes',
    `**Violation**, also without your change: ${BOTH}.`,
  ],
])('after %s, the screen states the violation once', async (fault, headline, line) => {
  const document = libraryDocument('paxos')
  const runWith = (faults) =>
    explainedRun(document, { parameters: { quorum: 1 }, seed: 6, interventions: faultsIn(faults) })
  const baseline = await runWith('0ns:isolate:A3,P2')
  const run = await runWith(`0ns:isolate:A3,P2 ${fault}`)
  const { title, harms } = explain({ document, run, baseline })
  expect([title, ...harms.map((harm) => harmSentence(harm, title))]).toEqual([headline, line])
})
