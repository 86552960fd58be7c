import { expect, test } from 'vitest'
import { sample } from '../../testing/samples/sample.ts'
import { HOST_LIMITS, loadDocument } from './loading/load.ts'

const limits = { hosts: HOST_LIMITS.file }

test.each([
  ['cable', true],
  ['ether', true],
  ['C1', false],
])('a cut of %s', (target, ok) => {
  const load = loadDocument(
    { ...sample, interventions: [{ time: 0, action: 'cut', target, amount: 120 }] },
    limits,
  )
  expect(load.ok).toBe(ok)
  if (!load.ok) expect(load.sentence).toMatch(/only the cable can be cut/)
})
