// @slow
// A program of its own stands among the others here: no other test may see it.
import { expect, test } from 'vitest'
import { runSeed } from '../../many-runs/search/swarm.ts'
import type { ProgramDefinition } from '../../simulation/kernel/process/program-definition.ts'
import { Delay } from '../../simulation/kernel/process/system-calls.ts'
import { room } from '../../testing/runs/trial.ts'
import { PROGRAMS } from '../registry/programs.ts'
import { defaultInputs } from './run.ts'

const careless: ProgramDefinition = {
  name: 'careless',
  args: {},
  *create() {
    yield* Delay(1_000_000)
    throw new TypeError('There is no such field.')
  },
}
;(PROGRAMS as Map<string, ProgramDefinition>).set(careless.name, careless)

test('a program that throws is a failure of the sweep, though the run comes to its end', () => {
  const document = room({
    hosts: [{ name: 'A', metre: 1 }],
    processes: [{ name: 'client', host: 'A', program: 'careless' }],
  })
  const { failures } = runSeed(document, defaultInputs(document))
  expect(failures).toEqual([
    { check: 'programs-run', time: expect.any(Number), says: 'The program of A.client failed.' },
  ])
})
