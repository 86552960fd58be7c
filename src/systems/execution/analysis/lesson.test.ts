import { expect, test } from 'vitest'
import { figureOf } from '../../../testing/lesson-run.ts'
import { trial } from '../../../testing/trial.ts'
import { processorPool } from '../scenarios/processor-pool/document.ts'

test('the response figure shows the mean wait and the mean response time', async () => {
  const parameters = { processors: 'private' }
  const run = trial(processorPool, { parameters }, 'everything', { derived: false })
  const { rows } = (await figureOf(run, 'response'))()
  const [waiting, response] = rows.map(({ parts }) => parts[0].value)
  expect(waiting).toBeCloseTo(11.5, 1)
  expect(response).toBeCloseTo(run.summary.metrics.responseSeconds, 1)
})
