// @slow
import { expect, test } from 'vitest'
import { stage, testStaged } from '../../../testing/experiments/staged.ts'

const GROUP = 'A:create, B:join'
const SECOND_GROUP = `${GROUP}, B:leave, A:leave, A:create`

testStaged('nobody-holds-the-list', 1000, [
  ['+0:A:create', {}, 'A creates a group', 'changes only its own table'],
  ['+0:B:join', {}, 'fails: A has created no group'],
  [GROUP, {}, 'B’s worker joins the group', 'no kernel announces'],
  [`${GROUP}, B:join`, {}, 'it is a member already'],
  ['A:create, C:join guest', {}, 'C’s guest cannot join: it belongs to another user'],
  ['A:create, C:join guest', { group: 'open' }, 'C’s guest joins the group'],
  ['A:create, C:join guest', { users: 'unchecked' }, '[violation]', 'does not check'],
  ['A:create, B:leave', {}, 'fails: B’s worker is not a member'],
  [`${GROUP}, crash:B`, {}, 'B’s worker drops out of its group unnoticed'],
  [`${GROUP}, A:leave, C:join`, {}, 'C’s helper joins the group'],
  [`${GROUP}, B:leave, A:leave, B:join`, {}, 'it finds no such group'],
  [`${GROUP}, crash:A, C:join`, {}, 'A does not supply the identifier'],
  [`${GROUP}, C:join, B:leave, C:destroy`, {}, 'C destroys the group’s processes on A and C'],
  [`${GROUP}, C:join, isolate:B, A:destroy`, {}, 'DESTROY misses the group’s processes on B'],
  [`${GROUP}, B:suspend, C:join`, {}, 'C’s join waits for an answer from A'],
  [`${GROUP}, B:suspend 2000, C:join`, {}, 'C’s helper joins the group'],
  ['A:create, A:suspend, A:create', {}, 'fails: A’s founder is suspended'],
  ['A:create, D:join, A:suspend, D:create', { group: 'open' }, 'fails: D’s founder2 is suspended'],
  ['A:create, D:join, D:create, +5:A:suspend', { group: 'open' }, 'waits for D’s founder2'],
  ['A:create, D:join, D:create, +5:A:destroy', { group: 'open' }, 'founder2 no longer exists'],
  ['A:create, A:suspend, A:create, A:destroy', {}, 'A destroys the group’s processes on A'],
  [`${GROUP}, B:suspend, B:leave, B:join, B:destroy`, {}, 'reaches A and B'],
  ['B:suspend, A:leave', { byHand: 'off' }, 'fails: A’s founder is suspended'],
  [`${GROUP}, A:leave, A:create`, {}, 'fails: its group exists already'],
  ['A:create, A:leave, A:create', {}, 'A creates a group'],
  [`${GROUP}, A:leave, crash:B, A:create`, {}, 'A creates a group'],
  [`${SECOND_GROUP}, B:join`, {}, 'B’s worker joins the group'],
  [`${SECOND_GROUP}, B:destroy`, {}, 'B destroys the group’s processes on A'],
  ['A:create, D:create', { numbers: 1 }, 'D creates no group'],
  ['reboot:A, A:join', { byHand: 'off' }, 'A’s founder no longer exists'],
  ['B:leave', { byHand: 'off' }, 'B’s worker leaves the group'],
])

test('creating a second group is not told as a join', async () => {
  const { run } = await stage('nobody-holds-the-list', 1000, 'A:create, A:leave, A:join, A:create')
  const acts = run.model.work().decisions.map(({ act }) => act)
  expect(acts.filter((act) => act.endsWith('founder'))).toEqual(['refuses founder'])
})

const CUT = 'O:create, isolate:W2, O:destroy'
const RESTART = { restart: 'on' }

testStaged('job-as-a-group', 100, [
  ['+0:O:create', {}, 'O creates a job on W1, W2 and W3'],
  ['O:create 2, W4:join, O:suspend', {}, 'O suspends the job’s processes on W1, W2 and W4'],
  ['O:create, W2:leave, O:destroy', { destroy: 'all-reliable' }, 'processes on W1 and W3'],
  [CUT, {}, '[violation]', 'DESTROY misses the job’s processes on W2', 'only for the first ACK'],
  [`${CUT}, +20:heal:cable`, { destroy: 'all-reliable' }, 'on W1, W2 and W3', 'by unicast'],
  [
    'O:create, isolate:W4, W4:join, +0:O:destroy',
    { destroy: 'all-reliable' },
    'misses the job’s processes on W4',
  ],
  ['O:create, crash:W2, O:suspend', {}, 'on W1 and W3', 'never answers is dead'],
  ['O:create, O:destroy, W1:join', {}, 'fails: W1’s worker no longer exists'],
  ['reboot:O, O:create', {}, 'fails: O’s operator no longer exists'],
  ['reboot:O, O:create', RESTART, 'O creates a job on W1, W2 and W3'],
  ['O:create, reboot:O, O:destroy', RESTART, 'O destroys the job’s processes on W1, W2 and W3'],
  ['O:create, O:destroy, reboot:W1, O:create', RESTART, 'O creates a job on W1, W2 and W3'],
  [
    'O:create 6, O:destroy, O:create 2, O:destroy, reboot:W1, O:create, O:suspend',
    RESTART,
    'O suspends the job’s processes on W1, W2 and W3',
  ],
  ['O:create, reboot:W2, O:suspend', RESTART, 'O suspends the job’s processes on W1 and W3'],
  [
    'O:create, crash:W2, O:suspend, +10:reboot:W2',
    RESTART,
    'even the one on W2, which is not in the job',
  ],
  ['O:create, reboot:W2, W2:join', RESTART, 'W2’s worker joins the job'],
  ['O:create, O:create', {}, 'fails: the job exists already'],
  ['O:create, O:destroy, O:create 2', {}, 'O creates a job on W4 and W5'],
  ['O:create 6, O:destroy, O:create', {}, 'No worker confirms'],
  ['W1:join, W1:leave, O:create 2', {}, 'O creates a job on W1 and W2'],
  ['O:destroy', {}, 'DESTROY finds no process in the job'],
  ['+50:W2:leave', { byHand: 'off' }, 'W2’s worker leaves the job'],
  ['+250:O:suspend', { byHand: 'off' }, 'O suspends the job’s processes on 6 machines'],
])
