import { expect, test } from 'vitest'
import { namedInputs } from '../../../../scenario/document/story/pictures.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { lostReply } from './document.ts'

test.each([
  ['rebooted', 'executed'],
  ['filtered', 'filtered'],
  ['checked', 'refused'],
])('in the run %s, the retransmission is %s', (id, fate) => {
  expect(trial(lostReply, namedInputs(lostReply, id)).summary.metrics.lastRequestFate).toBe(fate)
})

test('the crash does harm unless the binding is checked', () => {
  const [faulty, repaired] = ['unchecked', 'checked'].map((id) => namedInputs(lostReply, id))
  expect(trial(lostReply, faulty).summary.metrics.returnedBalance).toBe(110)
  expect(repaired.parameters).toEqual({ ...faulty.parameters, binding: 'checked' })
})
