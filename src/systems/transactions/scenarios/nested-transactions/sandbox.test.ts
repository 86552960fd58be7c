// @slow
import { expect, test } from 'vitest'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { nestedTransactions } from './document.ts'

test('a later restart of the client does not reopen its commit', async () => {
  const actions = ['100ms:call:W:book A', '300ms:call:W:commit T', '2s:reboot:W']
  const { operations } = await sandboxRun(nestedTransactions, actions)
  expect(operations(1000)).toEqual(['book A: T1 is provisional', 'commit T: committed'])
})

test('an abort names the vote that is missing', async () => {
  const column = await columnAfter(nestedTransactions, [
    'W:book A',
    'W:book B',
    'crash:B; W:commit T',
  ])
  expect(column.join('\n')).toMatch(/↳ W aborts.*no vote has come from B/)
})

test('the heading of an aborted transaction ends when the next one begins', async () => {
  const actions = [
    '100ms:call:W:book B',
    '200ms:crash:B',
    '300ms:call:W:commit T',
    '3s:call:W:book C',
  ]
  const { model } = await sandboxRun(nestedTransactions, actions)
  expect(model.phases.slice(-2).map(({ text }) => text)).toEqual(['Phase 2: decision on T', ''])
})

test('the column calls a second transaction what the picture calls it', async () => {
  const steps = ['W:book A', 'W:commit T', 'W:book B', 'W:abort T']
  const column = (await columnAfter(nestedTransactions, steps)).join('\n')
  expect(column).toContain('at A in a subtransaction: T1 committed with T')
  expect(column).toContain(
    'at B in a subtransaction: T1#2 undone with T#2\n↳ W passes T1#2’s locks to T#2',
  )
  expect(column).toContain('Abort T#2: aborted\n↳ W aborts T1#2 too, because T#2 aborts')
})

test.each([
  [['W:abort T'], 'T1 undone with T'],
  [['W:commit T'], 'T1 committed with T'],
  [['crash:W', { after: 'A aborts' }], 'T1 undone with T'],
  [['crash:A'], 'T1 lost in A’s crash'],
  [['W:book B'], 'T1 committed provisionally'],
])('after %j, the first booking’s row says “%s”', async (steps, words) => {
  const [row] = await columnAfter(nestedTransactions, ['W:book A', ...steps])
  expect(row).toContain(`at A in a subtransaction: ${words}`)
})

test('a grandchild is undone with its parent, although the top level commits', async () => {
  const steps = ['W:write T11 A', 'W:commit T11', 'W:abort T1', 'W:commit T']
  expect(await columnAfter(nestedTransactions, steps)).toContain(
    'W: Commit T11: T11 undone with T1',
  )
})
