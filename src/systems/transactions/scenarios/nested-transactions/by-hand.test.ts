// @slow
import { expect, test } from 'vitest'
import { screenText } from '../../../../testing/experiment-sweep/examine.ts'
import { stage, testStaged } from '../../../../testing/experiments/staged.ts'

const ID = 'nested-transactions'
const CHILD = 'W:write T1 A, W:commit T1'

testStaged(ID, 200, [
  ['+0:W:begin T1', {}, 'T1 begins as a child of T'],
  [`${CHILD}, W:abort T`, {}, 'T aborts, although T1 had committed', 'only if all its ancestors'],
  [`${CHILD}, W:abort T, W:write U A`, {}, 'U books at A, and the tentative count is 1'],
  [`${CHILD}, W:commit T, W:write U A`, {}, 'U books at A, and the tentative count is 2'],
  [
    `${CHILD}, W:abort T`,
    { childCommit: 'at-once' },
    '[violation]',
    'A keeps a child’s booking',
    'makes the booking durable',
  ],
  [`${CHILD}, reboot:A, W:commit T`, {}, 'T aborts', 'A votes NO'],
  [`${CHILD}, crash:W`, {}, 'A aborts the orphan T', 'A aborts alone'],
  [`${CHILD}, W:commit T, +25:crash:W`, {}, 'T blocks: A stays in doubt'],
  [`${CHILD}, W:commit T`, { byHand: 'off' }, 'T commits with T1'],
  ['W:write T1 A, W:write T2 A', {}, 'T2 does not get the lock at A', 'A makes T2 wait'],
  ['W:write T1 A, W:write T2 A, W:commit T1', {}, 'write T2 A |  | 2 |'],
  ['W:write T1 A, W:write T2 A, W:abort T1', {}, 'write T2 A |  | 1 |'],
  ['W:write T1 A, W:write T2 A, W:commit T2, W:commit T1, +0:W:commit T', {}, 'with T1 and T2'],
  [`${CHILD}, W:write U A, W:abort U`, {}, '] U aborts', 'write U A |  | locked |'],
  ['crash:B, W:write T1 B', {}, 'aborts without its parent', 'B does not answer'],
  ['W:write T1 A, W:commit T', {}, 'T1 is still open', 'only after all its children have ended'],
  [`${CHILD}, W:abort T1`, {}, 'fails: T1 has committed provisionally'],
  ['W:book A, W:book B, W:commit T', {}, 'T commits with T1 and T2'],
  ['W:book A, +0:W:book A, +0:W:commit T', {}, 'T commits with T1 and T2'],
  ['W:book A, W:commit T, W:book B', {}, 'T1#2 books at B, and commits provisionally'],
  ['W:book A, W:abort T, W:book B, W:commit T', {}, 'T#2 commits with T1#2'],
  ['W:book A, +11000:W:commit T', {}, 'T aborts', 'PREPARE has not come in time'],
  ['crash:A, W:book A', {}, 'aborts without its parent'],
  ['W:commit T2', {}, 'fails: T2 is not open'],
  ['W:begin T1', { nesting: 'off' }, 'a flat transaction has no children'],
])

test('a child commits only if all its ancestors do, however quickly the calls come', async () => {
  const steps = [
    ...['write T11 A', 'commit T11', 'abort T1'],
    ...['write T21 B', 'commit T21', 'write T22 C', 'abort T22', 'commit T2', 'commit T'],
  ]
  const { screen, run } = await stage(ID, 0, steps.map((each) => `W:${each}`).join(', '))
  expect(screen.headline).toBe('T commits with T2 and T21, but without T1, T11 and T22')
  expect(run.summary.violations).toEqual([])
})

const TREE =
  'write T11 A, abort T11, write T12 B, commit T12, commit T1, write T21 C, commit T21, abort T2'
const staged = (steps) => stage(ID, 200, steps.replace(/(^|, )/g, '$1W:'))

test.each([
  [`${TREE}, commit T`, { A: 'T11 aborted', B: 'T committed', C: 'T21 aborted' }],
  [`${TREE}, write T3 A, commit T3, commit T`, { A: 'T committed', C: 'T21 aborted' }],
  [`${TREE}, abort T`, { A: 'T11 aborted', B: 'T aborted' }],
])('after %s, the cards end with %j', async (steps, expected) => {
  const { cards } = (await staged(steps)).run.model
  const last = cards.map(({ id, statuses }) => [id, statuses.at(-1)?.text])
  expect(Object.fromEntries(last)).toMatchObject(expected)
})

test('the commit of the top level says why a committed child is left out', async () => {
  expect(screenText(await staged(`${TREE}, commit T`))).toContain(
    'aborts T21 too, because T2 aborts',
  )
})
