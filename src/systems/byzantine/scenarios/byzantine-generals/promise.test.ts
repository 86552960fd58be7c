import { expect, test } from 'vitest'
import { bindDocument } from '../../../../scenario/document/binding/bind.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

test.each([
  [{ n: 5, commander: 'traitor', traitors: 0, tie: 'commander' }, false],
  [{ n: 5, commander: 'traitor', traitors: 0 }, true],
  [{ n: 7, m: 2, traitors: 2 }, true],
  [{ n: 3 }, false],
])('with %j, agreement is both promised and reached: %s', (parameters, agrees) => {
  const isPromised = bindDocument(document, parameters).bound.promised['interactive-consistency']
  const { violations } = trial(document, { parameters }).summary
  expect([isPromised, violations.length === 0]).toEqual([agrees, agrees])
})
