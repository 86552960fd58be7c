// @slow
import { expect, test } from 'vitest'
import { scenarios } from '../../../scenario/registry/generated/scenarios.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'

test.each(scenarios.files.map(({ document }) => document))(
  '$id: two instances give no false violation',
  (document) => {
    expect(trialDoubled(document, {}, { offsetMs: 1 }).summary.violations).toEqual([])
  },
)
