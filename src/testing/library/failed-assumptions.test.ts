// A check must not stay green merely because nothing looked at the damage.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { parseFault } from '../../runner/mutants.ts'
import { trial } from '../trial.ts'

test.each([
  ['immutable-versions', {}, '5s:wreck:F1/disk', 'saved-survives', 'disk-data-lost'],
  [
    'file-server-cache',
    { clients: 2, writes: 'through' },
    '3s:wreck:F/disk',
    'answered-survives',
    'only-copy-lost',
  ],
])('%s names a lost disk', (id, parameters, fault, check, limit) => {
  const { summary } = trial(libraryDocument(id), { parameters, interventions: [parseFault(fault)] })
  expect(summary.violations).toEqual([])
  expect(summary.limits).toContainEqual(expect.objectContaining({ check, limit }))
})

test('an unrecorded run counts violations if its document measures them', () => {
  const metrics = [{ name: 'invariantViolations', kind: 'run', label: 'Violations' }]
  const document = { ...libraryDocument('price-of-consistency'), metrics }
  const { summary } = trial(document, { parameters: { w: 2 } }, 'nothing')
  expect(summary.metrics.invariantViolations).toBeGreaterThan(0)
})
