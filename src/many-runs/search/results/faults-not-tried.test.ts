import { expect, test } from 'vitest'
import { loadProtocol } from '../../../simulation/protocol/load.ts'
import { notClaimed } from '../../../simulation/protocol/unclaimed-faults.ts'
import { notTolerated } from './faults-not-tried.ts'

const NODES = 'class Client(Node):\n    pass\nclass Server(Node):\n    pass\n'
const BETWEEN_SENDS = 'a crash between the sends of one handler'

test.each([
  [
    'crash={Server: 1}, delay=5, atomic_handlers=True',
    `longer delays, lost messages, partitions, duplicates, reordering, lasting crashes of Client, reboots, pauses, clock faults, ${BETWEEN_SENDS}`,
  ],
  [
    'loss=True, duplication=True, reordering=True, reboot=[Client, Server], pause=[Client], drift=0.1, atomic_handlers=True',
    `lasting crashes, pauses of Server, ${BETWEEN_SENDS} (except as lost messages)`,
  ],
  [
    'loss=True, duplication=True, reordering=True, reboot=[Client, Server], drift=0.1',
    'lasting crashes, pauses',
  ],
])('faults(%s) leaves out %s', (claims, faults) => {
  const protocol = loadProtocol({ protocol: `${NODES}faults(${claims})` }, {})
  expect(notClaimed(protocol).join(', ')).toBe(faults)
})

test('a scenario leaves out what it does not tolerate', () => {
  const tolerates = ['lose', 'reboot', 'cut'].map((fault) => ({ fault }))
  expect(notTolerated({ tolerates })).toEqual(['duplicates', 'delays', 'pauses'])
})
