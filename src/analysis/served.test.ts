import { expect, test } from 'vitest'
import { NONE } from '../simulation/trace/record.ts'
import { nameLookup } from '../systems/naming/scenarios/name-lookup/document.ts'
import { trial } from '../testing/runs/trial.ts'
import { servedBy } from './served.ts'

test('a manager that does not know a name is not at work on the question', () => {
  const { trace } = trial(nameLookup)
  const manager = trace.find('F1.manager')
  const prefix = trace.prefix({ time: 1_490_000_000, ordinal: 0 })
  expect(servedBy(trace, manager, prefix)).toBe(NONE)
})
