import { expect, test } from 'vitest'
import { explain } from '../../../explanation/explain.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testReasons } from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'

testReasons('byzantine-generals', [
  [{ n: 3 }, {}, /RETREAT against a loyal commander/, /1 of 2 orders/],
  [
    ['1ms:crash:G1'],
    {},
    /Every correct lieutenant decides RETREAT/,
    /missing order counts as RETREAT/,
  ],
  [{ algorithm: 'sm' }, { n: 3 }, /decides ATTACK/, /signatures do not match/],
])

test('a disagreement between other generals is not said to happen without the fault', async () => {
  const document = libraryDocument('byzantine-generals')
  const baseline = await explainedRun(document, namedInputs(document, 'obey'))
  const interventions = [parseFault('0ms:lose:G1.general/order1/COMMAND.1')]
  const run = await explainedRun(document, { ...baseline.inputs, interventions })
  const { steps } = explain({ document, run, baseline })
  expect(steps.at(-1)).toMatchObject({
    title: expect.stringContaining('G2 decides RETREAT'),
    text: expect.stringMatching(/^Without your change: Loyal G3 decides RETREAT/),
  })
})
