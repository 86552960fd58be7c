import { expect, test } from 'vitest'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { finalFigure } from '../../testing/pictures/lesson-labels.ts'
import { metricsOf, testExtremes } from '../../testing/runs/scenario-tests.ts'
import { trial } from '../../testing/runs/trial.ts'
import { describeLesson } from './analysis/diagram.ts'
import { document } from './scenarios/hosted-or-bare/document.ts'

testExtremes(document)

test.each([2, 8, 14])('%d messages cause as many context switches', (legsPerInvocation) => {
  expect(metricsOf(document, { legsPerInvocation }).contextSwitches).toBe(legsPerInvocation)
})

test('each removed layer saves time, down to the microkernel; a monolithic kernel saves one switch more', () => {
  const times = [0, 1, 2, 3, 4].map(
    (layersRemoved) => metricsOf(document, { layersRemoved }).invocationMs,
  )
  for (let i = 1; i < times.length; i++) expect(times[i]).toBeLessThan(times[i - 1])
  expect(metricsOf(document, { build: 'microkernel' }).invocationMs).toBe(times[4])
  expect(metricsOf(document, { build: 'monolithic' })).toMatchObject({
    invocationMs: expect.closeTo(times[4] - 0.25),
    contextSwitches: 1,
  })
})

test('the error for a crashed service comes from its kernel', () => {
  const run = trial(document, namedInputs(document, 'micro-crash'))
  const { arrows } = finalFigure(run, describeLesson, 'structures')
  expect(arrows.filter(({ tone }) => tone === 'loss')).toMatchObject([
    { from: 'S', to: 'A', label: 'ERROR' },
    { from: 'A', to: 'A.client' },
  ])
})
