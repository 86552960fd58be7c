import { expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  faultsIn,
  statedReason,
  stays,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'

testReasons('occam-channels', [
  [
    ['2us:lose:T4.node4/value1/DATA.1'],
    { order: 'output-first' },
    stays(/The Transputers deadlock/),
    statedReason(/^(?!.*resends).*in a cycle/s),
  ],
  [
    ['12.404us:crash:T1'],
    { order: 'output-first' },
    stays(/The Transputers deadlock/),
    statedReason(/^(?!.*is gone).*in a cycle/s),
  ],
  [{ order: 'output-first' }, {}, /The Transputers deadlock/, /waits for the next/],
  [['0ms:lose:T2.node2/value1/DATA.1'], {}, /T2 and T3 are blocked/, /never resends/],
  [['2000ns:crash:T3'], {}, /blocked forever/, /channel has no timeout/],
])

test.each(['12.404us:isolate:T2 12.404us:reboot:T3', '1ms:crash:T3', '1ms:destroy:T3.node3'])(
  'the wait-for graph shows a deadlock only until %s breaks its cycle',
  async (faults) => {
    const run = trial(libraryDocument('occam-channels'), {
      parameters: { order: 'output-first' },
      interventions: faultsIn(faults),
    })
    const figureAt = await figureOf(run, 'wait-for')
    const [fault] = recordsOf(run.trace, ['crash', 'processDestroyed'])
    expect(figureAt(fault.index).title).toBe('Wait-for graph: deadlock')
    for (const { title, nodes } of [figureAt(fault.index + 1), figureAt()]) {
      expect(title).toBe('Wait-for graph')
      expect(nodes.filter(({ id }) => id.startsWith('T3')).map(({ note }) => note)).toEqual([
        'crashed',
        'crashed',
      ])
    }
  },
)

test('a lost ACK is not called lost data', async () => {
  const { warnings } = await readScreen('occam-channels', ['20.607us:lose:T4.node4/value1/ACK.1'], {
    order: 'one-reversed',
  })
  expect(warnings).toContain('T1 has not finished its output. It depends on T3, which missed ACK')
})
