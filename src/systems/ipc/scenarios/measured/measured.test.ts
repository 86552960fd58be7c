/** Documents without a card are documents like the others: they load, run to their end and satisfy their invariants. */
import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../../../../scenario/document/loading/load.ts'
import { measured } from '../../../../scenario/registry/catalogue.ts'
import { knownNames } from '../../../../scenario/runner/known.ts'
import { trial } from '../../../../testing/runs/trial.ts'

test.each(measured.map((document) => [document.id, document] as const))('%s', (_, document) => {
  const load = loadDocument(document, { hosts: HOST_LIMITS.library }, knownNames())
  expect(load).toMatchObject({ ok: true })
  const { summary } = trial(document, {}, 'summaries')
  expect(summary.endReason).toBe('quiescent')
  expect(summary.violations).toEqual([])
  for (const { name } of document.metrics) expect(summary.metrics[name]).not.toBeNull()
})
