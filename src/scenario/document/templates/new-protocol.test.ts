// The hints in the template's comments do what they say.
import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { documentFrom } from '../../../testing/protocols/planted.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { newProtocol } from './new-protocol.ts'

test('with its count, it has two servers and keeps its invariants', () => {
  const document = documentFrom(newProtocol.replace('# count', 'count'))
  const { setup, summary } = trial(document)
  expect(setup.hosts.map(({ name }) => name)).toEqual(['C', 'S1', 'S2'])
  expect(summary.violations).toEqual([])
})

test('its operation repeats a request, which is answered and not executed again', () => {
  const interventions = [parseFault('50ms:call:C:request')]
  const { trace, summary } = trial(documentFrom(newProtocol), { interventions })
  expect(trace.find('S/added.4')).toBeGreaterThan(0)
  expect(summary.violations).toEqual([])
})
