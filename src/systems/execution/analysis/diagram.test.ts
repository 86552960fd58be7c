// @slow
import { expect, test } from 'vitest'
import { diagramsOf } from '../../../testing/library/drawn-diagram.ts'
import { panelsOf, slideOf } from '../../../testing/library/lesson-pages.ts'
import { textsOfSlide } from '../../../testing/library/stage-texts.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { linesOf } from '../../../ui/drawing/picture/sequence/grid.ts'
import { touches } from '../../../ui/drawing/picture/sequence/labels.ts'
import { processorPool } from '../scenarios/processor-pool/document.ts'

test('the response figure gives the same jobs the same running time in both runs', async () => {
  const parameters = { processors: 'private' }
  const run = trial(processorPool, { parameters }, 'everything', { derived: false })
  const timesIn = async (each) =>
    (await figureOf(each, 'response'))().rows.map(({ parts }) => parts[0].value)
  const [running, waiting, response] = await timesIn(run)
  const [runningInPool] = await timesIn(trial(processorPool, {}, 'everything', { derived: false }))
  expect(waiting).toBeCloseTo(11.5, 1)
  expect(response).toBeCloseTo(running + waiting)
  // The metric counts an unfinished job only with its age.
  expect(response).toBeGreaterThan(run.summary.metrics.responseSeconds)
  expect(runningInPool).toBe(running)
})

test('the herd arrives while the owners’ seven programs still run, and only H6 is idle', async () => {
  const texts = await textsOfSlide('host-selection', 'answer to herd')
  expect([/owner’s/g, /guest/g, /idle/g].map((word) => texts.match(word).length)).toEqual([7, 5, 1])
})

test('the label of H1’s offer leaves H5’s arrow clear', async () => {
  const slide = await slideOf('host-selection', 'race')
  const [{ drawn, layout }] = diagramsOf(slide.runs, panelsOf(slide))
  const offerOf = (host: string) => drawn.find(({ item }) => item.label === `OFFER ${host}`)
  expect(touches(offerOf('H1').box, linesOf(offerOf('H5'), layout.grid)[0])).toBe(false)
})
