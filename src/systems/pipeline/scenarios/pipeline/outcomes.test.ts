import { expect, test } from 'vitest'
import { explain } from '../../../../explanation/explain.ts'
import { NO_CHANGE } from '../../../../explanation/headline.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { pipeline as document } from './document.ts'

test.each([
  ['400ms:reboot:C', 'The pipeline delivers 10 of 10 records', 400],
  // That sentence is true only once the stream has ended, at 362 ms.
  ['70ms:reboot:C', 'The pipeline delivers 10 of 10 records', 363],
])('%s is explained as “%s”, by %i ms', async (fault, fate, latestMs) => {
  const parameters = { records: 10 }
  const baseline = await explainedRun(document, { parameters })
  const run = await explainedRun(document, { parameters, interventions: [parseFault(fault)] })
  const result = explain({ document, run, baseline }).steps.at(-1)
  expect([result.title, result.text.split('. ')[0]]).toEqual([NO_CHANGE, fate])
  expect(result.atNs / 1e6).toBeLessThanOrEqual(latestMs)
})
