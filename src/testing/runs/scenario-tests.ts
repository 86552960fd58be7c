/** Tests that a small scenario can afford: both ends of every range, and two instances in one run. */

import { expect, test } from 'vitest'
import { failingExtremes } from './extremes.ts'
import { trial } from './trial.ts'
import { trialDoubled } from './two-instances.ts'

export function testExtremes(document) {
  test(`${document.id}: every parameter runs or is refused at its extremes`, () => {
    const options = { ends: ['quiescent', 'time'], promisedOnly: true }
    expect(failingExtremes(document, options)).toEqual([])
  })
  test(`${document.id}: two instances violate nothing`, () => {
    expect(trialDoubled(document, {}, { offsetMs: 0.5 }).summary.violations).toEqual([])
  })
}

export const metricsOf = (document, parameters = {}, interventions = []) =>
  trial(document, { parameters, interventions }, 'nothing', { checks: true }).summary.metrics
