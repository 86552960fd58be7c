import { expect, test } from 'vitest'
import { namedInputs } from '../scenario/document/story/pictures.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { explainedOnce } from '../testing/experiments/experiments.ts'
import { endingOf } from './ending.ts'
import { pairsOf } from './operations.ts'

test('a crashed command that leaves servers in doubt blocks the run', async () => {
  const run = await explainedOnce(libraryDocument('whole-system'), {
    parameters: { fanOut: 'parallel' },
    interventions: [
      { time: 100e6, action: 'type', target: 'W2', text: 'rm util.c' },
      { time: 170e6, action: 'crash', target: 'W2' },
    ],
  })
  expect(endingOf({ run, baseline: run, pairs: [] })).toMatchObject({
    result: 'blocked',
    evidence: expect.stringContaining('in doubt'),
  })
})

test('a run whose only operation is refused has failed', async () => {
  const document = libraryDocument('rpc-stubs')
  const run = await explainedOnce(document, namedInputs(document, 'reboot'))
  expect(endingOf({ run, baseline: run, pairs: pairsOf(run, null) })).toMatchObject({
    result: 'failed',
    evidence: expect.stringContaining('is never executed'),
  })
})
