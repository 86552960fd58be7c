import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'
import { ethernetCollision } from '../scenarios/ethernet-collision/document.ts'
import { ethernetUnderLoad } from '../scenarios/ethernet-under-load/document.ts'

test('a collision hidden by a cable cut is a known limit', () => {
  const interventions = [
    parseFault('122.757us:cut:cable=1250'),
    parseFault('47.800633ms:heal:cable'),
  ]
  const { summary } = trial(ethernetCollision, {
    seed: 47,
    parameters: { frames: 2 },
    interventions,
  })
  expect(summary.violations).toEqual([])
  expect(summary.limits[0].limit).toBe('cable-changed')
})

test.each([ethernetCollision, ethernetUnderLoad])(
  'two instances of $id violate nothing',
  (document) => {
    expect(trialDoubled(document).summary.violations).toEqual([])
  },
)

test('oracle access keeps running after a cable cut', () => {
  const interventions = [parseFault('159.223582ms:cut:cable=31')]
  const inputs = { seed: 102, parameters: { access: 'oracle' }, interventions }
  expect(trial(ethernetUnderLoad, inputs).summary.violations).toEqual([])
})
