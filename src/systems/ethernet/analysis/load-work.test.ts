import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { readExperiment } from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'

const document = libraryDocument('ethernet-under-load')
const parameters = { stations: 4, runMs: 40, frameBytes: 200, turnaroundMicros: 0 }

test.each([
  ['1ms:isolate:S1', /without acknowledgements/],
  ['1ms:isolate:S1', /can still collide.*blocks only reception/],
  ['1ms:crash:S2', /held the only copy/],
  ['1ms:cut:cable=400', /of attempts collide/],
  ['1ms:crash:S2', /cannot know that S2 was down/],
])('after %s, the headline agrees with the goodput metric', async (fault, reason) => {
  const { title, causes } = await readExperiment(document, [fault], { parameters })
  const { summary } = await explainedRun(document, {
    parameters,
    interventions: [parseFault(fault)],
  })
  expect(title).toContain(`${summary.metrics.goodputMbps.toFixed(2)} Mb/s`)
  expect(causes).toMatch(reason)
})

test('the rule of the oracle is told only under the oracle', async () => {
  expect((await readExperiment(document, { access: 'oracle' }, { parameters })).causes).toContain(
    '1/Q',
  )
  expect((await readExperiment(document, { stations: 5 }, { parameters })).causes).toContain(
    'loses time in contention',
  )
})

test('a probability has no unit', () => {
  const captures = document.metrics.filter(({ name }) => name.startsWith('capture'))
  expect(captures.map(({ unit }) => unit)).toEqual(['', ''])
})
