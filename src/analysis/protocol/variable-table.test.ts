import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { trial } from '../../testing/runs/trial.ts'
import { inspect } from '../inspector/inspect.ts'
import { variableTables } from './variable-table.ts'

const protocol = `
class Server(Node):
    durable = ["kept"]
    def start(self):
        self.set_timer("go", 5)
    def on_go(self):
        self.kept = self.late = 7
`

test.each([
  [4, []],
  [9, ['kept', 'late']],
  [12, ['kept']],
  [16, ['kept', 'late']],
])('at %i ms, a node that restarts at 10 ms shows the variables %j', (ms, names) => {
  const { document } = loadDocument({ protocol }, { hosts: HOST_LIMITS.file })
  const { trace, setup } = trial(document, { interventions: [parseFault('10ms:reboot:S')] })
  const time = ms * 1e6
  const prefix = trace.prefix({ time, ordinal: -1 })
  const [{ columns }] = variableTables(trace, { prefix, room: 80 }).tables
  expect(columns.filter(({ cells }) => cells[0]).map(({ name }) => name)).toEqual(names)
  const { facts } = inspect({ trace, setup, prefix, time }, 'S')
  expect(facts.filter(({ value }) => value === '7').map(({ term }) => term)).toEqual(names)
})

test('the report of an erased variable is no part of the fingerprint', () => {
  const { document } = loadDocument({ protocol }, { hosts: HOST_LIMITS.file })
  const inputs = { interventions: [parseFault('10ms:reboot:S')] }
  // A run that records nothing reports no variables.
  expect(trial(document, inputs).summary.fingerprint).toBe(
    trial(document, inputs, 'nothing').summary.fingerprint,
  )
})
