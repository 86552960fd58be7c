/** Tests that a small scenario can afford: both ends of every range, and two instances in one run. */

import { expect, test } from 'vitest'
import { bindDocument } from '../document/bind.ts'
import { trialDoubled } from './doubled.ts'
import { trial } from './trial.ts'

export function testExtremes(document) {
  test.each(document.switches)(
    `${document.id}: $key runs or is refused at its extremes`,
    ({ key, values, min, max }) => {
      for (const value of values?.map((each) => each.value) ?? [min, max]) {
        const parameters = { [key]: value }
        const binding = bindDocument(document, parameters)
        if (!binding.ok) {
          expect(document.constraints.some(({ says }) => binding.sentence.includes(says))).toBe(
            true,
          )
          continue
        }
        const { summary } = trial(document, { parameters }, 'nothing', { checks: true })
        expect(['quiescent', 'time']).toContain(summary.endReason)
        expect(
          summary.violations.filter(({ check }) => binding.bound.promised[check] !== false),
        ).toEqual([])
      }
    },
  )
  test(`${document.id}: two instances violate nothing`, () => {
    expect(trialDoubled(document, {}, { offsetMs: 0.5 }).summary.violations).toEqual([])
  })
}

export const metricsOf = (document, parameters = {}, interventions = []) =>
  trial(document, { parameters, interventions }, 'nothing', { checks: true }).summary.metrics
