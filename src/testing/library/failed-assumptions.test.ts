// A check must not stay green merely because nothing looked at the damage.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { parseFault } from '../../search/mutants.ts'
import { trial } from '../runs/trial.ts'

test.each([
  ['immutable-versions', {}, '5s:wreck:F1/disk', 'saved-survives', 'disk-data-lost'],
  ['swap-the-name', {}, '6s:wreck:D1/disk 6s:wreck:D2/disk', 'no-lost-update', 'disk-data-lost'],
  [
    'file-server-cache',
    { clients: 2, writes: 'through' },
    '3s:wreck:F/disk',
    'answered-survives',
    'only-copy-lost',
  ],
])('%s names a lost disk', (id, parameters, faults, check, limit) => {
  const interventions = faults.split(' ').map(parseFault)
  const { summary } = trial(libraryDocument(id), { parameters, interventions })
  expect(summary.violations).toEqual([])
  expect(summary.limits).toContainEqual(expect.objectContaining({ check, limit }))
})

test('an unrecorded run counts violations if its document measures them', () => {
  const metrics = [{ name: 'invariantViolations', kind: 'run', label: 'Violations' }]
  const document = { ...libraryDocument('price-of-consistency'), metrics }
  const { summary } = trial(document, { parameters: { w: 2 } }, 'nothing')
  expect(summary.metrics.invariantViolations).toBeGreaterThan(0)
})
