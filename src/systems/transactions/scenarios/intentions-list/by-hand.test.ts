// @slow
import { testStaged } from '../../../../testing/experiments/staged.ts'

const WRITES = '+1000:A:write A 5, A:write B 20'
const COMMIT = `${WRITES}, A:commit`
const [OLD, NEW] = ['A = 10 and B = 15', 'A = 5 and B = 20']

// The flag's first copy is on disk 27 ms after the commit is asked for, and A is updated after 130 ms.
testStaged('intentions-list', 300, [
  ['+0:A:write A 5', {}, 'A := 5 is on the intentions list, and A is unchanged'],
  [COMMIT, {}, `The transaction commits: ${NEW}`],
  ['+1000:A:write A 5, A:write A 10, A:commit', {}, `The transaction commits: ${OLD}`],
  [`${WRITES}, reboot:F`, {}, `Recovery discards the list: ${OLD}`],
  [`${COMMIT}, +10:reboot:F`, {}, `The transaction does not commit: ${OLD}`],
  [`${COMMIT}, +60:reboot:F`, {}, `Recovery completes the commit: ${NEW}`, 'F redoes the whole'],
  [`${COMMIT}, +210:crash:F`, {}, 'committed, but awaits F’s recovery'],
  [`${COMMIT}, +210:reboot:F`, { intentions: 'relative' }, '[violation]', 'A = 0 and B = 20'],
  [`${COMMIT}, +210:reboot:F`, { flag: 'before' }, '[violation]', 'A = 5 and B = 15'],
  [`${COMMIT}, +10:reboot:F`, { reply: 'before' }, '[violation]', `commit is lost: ${OLD}`],
  [`${COMMIT}, +10:crash:A`, {}, `commits, but the client is not told: ${NEW}`],
  [`${WRITES}, A:write A 1`, {}, 'the transaction aborts', 'its list is full'],
  ['A:commit', {}, 'fails: no transaction is open'],
  ['+4000:A:write A 7, A:commit', { byHand: 'off' }, 'commits: A = 7 and B = 20'],
])
