import { expect, test } from 'vitest'
import { figureOf } from '../../../testing/lesson-run.ts'
import { trial } from '../../../testing/trial.ts'
import { processorPool } from '../scenarios/processor-pool/document.ts'

test('the response figure splits the mean response time into waiting and running', async () => {
  const parameters = { processors: 'private' }
  const run = trial(processorPool, { parameters }, 'everything', { derived: false })
  const { rows } = (await figureOf(run, 'response'))()
  const [waiting, running, response] = rows.map(({ parts }) => parts[0].value)
  expect(waiting + running).toBeCloseTo(response)
  expect(response).toBeCloseTo(run.summary.metrics.responseSeconds, 1)
})
