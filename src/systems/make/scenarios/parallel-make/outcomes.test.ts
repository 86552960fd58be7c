// @slow
import { expect, test } from 'vitest'
import { explain } from '../../../../explanation/explain.ts'
import { NO_CHANGE } from '../../../../explanation/headline.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { parallelMake as document } from './document.ts'

test.each([
  ['34036ms:isolate:P2', 'The build finishes', 34_036],
  ['31s:isolate:P3', 'The build finishes', 34_036],
])('%s is explained as “%s”, by %i ms', async (fault, fate, latestMs) => {
  const parameters = {}
  const baseline = await explainedRun(document, { parameters })
  const run = await explainedRun(document, { parameters, interventions: [parseFault(fault)] })
  const result = explain({ document, run, baseline }).steps.at(-1)
  expect([result.title, result.text.split('. ')[0]]).toEqual([NO_CHANGE, fate])
  expect(result.atNs / 1e6).toBeLessThanOrEqual(latestMs)
})

test.each([
  [{}, 'The build', 'reads an old tables.h'],
  [{ processors: 1, touched: 'one' }, 'The second build', 'keeps the outdated lexer.o'],
])('a missing dependency gives wrong contents with %o', async (parameters, build, decision) => {
  const { title, causes } = await readExperiment(
    { ...document, outcomes: [] },
    { graph: 'missing' },
    { parameters },
  )
  expect(title).toBe(`${build} finishes, but uses an outdated file`)
  expect(causes).toContain(decision)
})
