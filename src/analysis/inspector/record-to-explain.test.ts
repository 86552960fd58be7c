import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { records, trial } from '../../testing/runs/trial.ts'
import { recordToExplain } from './record-to-explain.ts'

test('of a process one asks about the variable that has just changed, and then about its state again', () => {
  const { trace } = trial(libraryDocument('page-read') as ScenarioDocument)
  const [refused] = records(trace, CHANGE + Field.text, /^F\.server\/trespass$/) as [number]
  const server = trace.find('F.server')
  expect(recordToExplain({ trace, prefix: refused + 1 }, server)).toBe(refused)
  const before = trace.lastChange(server, Field.state, refused)
  expect(recordToExplain({ trace, prefix: refused }, server)).toBe(before)
  const blocked = trace.lastChange(server, Field.state, refused + 2)
  expect(blocked).toBe(refused + 1)
  expect(recordToExplain({ trace, prefix: refused + 2 }, server)).toBe(blocked)
})
