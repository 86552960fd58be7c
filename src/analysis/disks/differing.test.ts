import { expect, test } from 'vitest'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import { intentionsList } from '../../systems/transactions/scenarios/intentions-list/document.ts'
import { trial } from '../../testing/runs/trial.ts'
import { blockRows, type ComparedRun } from './differing.ts'

const at = (ms: number, parameters: Readonly<Record<string, ParameterValue>>): ComparedRun => {
  const { trace, setup } = trial(intentionsList, { parameters })
  return { trace, setup, prefix: trace.prefix({ time: ms * 1e6, ordinal: -1 }) }
}
const differing = (one: ComparedRun, two: ComparedRun) =>
  blockRows(one, two).flatMap((row) => (row.differs ? [[row.label, row.one, row.two]] : []))

test('two runs differ in what is on their disks: by one flag at first', () => {
  const [before, after] = [{ cutAfter: 0.5 }, { cutAfter: 4 }]
  expect(differing(at(1400, before), at(1400, after))).toEqual([])
  expect(differing(at(1510, before), at(1510, after)).slice(0, 1)).toEqual([
    ['commit flag, disk 1', 'not set', 'set'],
  ])
  const rest = differing(at(2500, before), at(2500, after))
  expect(rest).toContainEqual(['page A, disk 2', '10', '5'])
})
