// @slow
import { testStaged } from '../../../../testing/experiments/staged.ts'

const DURING = 'Old:migrate, +1000:C:call'
const AFTER = 'C:call, Old:migrate, +7000:C:call'
const FAILED = '] A failed migration leaves the program on Old'
const STOP = { method: 'freeze-and-copy' }

testStaged('process-migration', 100, [
  ['+0:Old:migrate New', {}, 'The program moves to New', 'Old freezes the program'],
  [DURING, {}, 'The program answers 1 on Old', 'pre-copy lets the program run'],
  [DURING, STOP, 'answers 1 on New, once its freeze is over', 'Old defers the request'],
  [DURING, { ...STOP, replyPending: 'off' }, '[violation]', 'call |  | fails'],
  [`${AFTER}, crash:Old, C:call`, {}, 'The program answers 3 on New', 'its process identifier'],
  [`${AFTER}, crash:New, C:call`, {}, 'The call of the program fails', 'loses the program'],
  ['Old:migrate, +1000:crash:New', {}, FAILED],
  [
    'Old:migrate, +1000:reboot:New, +2000:Old:migrate',
    {},
    FAILED,
    '2. Old: migrate |  | moves to New',
    'stays on Old',
  ],
  [
    'C:call, Old:migrate, +1000:isolate:New, +2000:heal:cable, C:call, Old:migrate, +7000:C:call',
    {},
    FAILED,
    'New serves the call',
    '5. C: call |  | 3',
    'stays on Old',
  ],
  ['Old:migrate, +1000:crash:Old', {}, 'The program is lost with Old'],
  ['Old:migrate, +0:Old:migrate', {}, 'fails: a migration is under way'],
  ['Old:migrate, +7000:Old:migrate', {}, 'fails: the program has left this machine'],
  ['C:call, reboot:C, C:call', {}, 'The program answers 2 on Old'],
  ['+0:Old:migrate, +7000:C:call', { byHand: 'off' }, 'The program answers 1 on New'],
])
