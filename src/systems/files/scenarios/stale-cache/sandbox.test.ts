import { expect, test } from 'vitest'
import { recordsOf } from '../../../../analysis/lesson/records.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { staleCache } from './document.ts'

const store = (time: string, text: string): string[] => [
  `${time}:call:W1:write ${text}`,
  `${time}:call:W1:close`,
]
const FIRST = store('400ms', 'x1')

test('the file survives a crash during any disk access of a store', async () => {
  const { model } = await sandboxRun(staleCache, FIRST)
  const accesses = recordsOf(model.trace, ['diskClose']).filter(({ time }) => time > 400e6)
  const acts: string[] = []
  for (const { time } of accesses) {
    const run = await sandboxRun(staleCache, [
      ...FIRST,
      `${time - 500_000}ns:crash:F`,
      '3s:reboot:F',
      '5s:call:W2:open',
      ...store('6s', 'x2'),
      '7s:call:W2:open',
    ])
    const isStored = run.stageAt(4900, 'F').includes('version 1')
    expect(run.operations().slice(2)).toEqual([
      `open: ${isStored ? 'x1' : 'v0'}`,
      'write x2: x2',
      'close: x2',
      'open: x2',
    ])
    acts.push(...run.model.work().decisions.map(({ act }) => act))
  }
  expect(acts).toContain('restores v0 from its spare copy')
})

test('without a spare copy, the stage shows the damaged file and the discarded copy', async () => {
  const { stageAt } = await sandboxRun(staleCache, [...FIRST, '444ms:crash:F', '1200ms:reboot:F'], {
    spareCopy: 'off',
  })
  expect(stageAt(2000, 'F')).toEqual(['file on disk', 'damaged'])
  expect(stageAt(2000, 'W1')).toEqual(['no copy'])
})

test('a restart cures a workstation that has missed an invalidation', async () => {
  const { steps } = staleCache.byHand.questions[1]
  const column = await columnAfter(staleCache, [...steps, 'reboot:W2', 'W2:open'])
  expect(column).toContain('W2 opens v1 “x1”.')
  expect(column).not.toContain('[Restart W2]')
})

test('a damaged file without a spare copy is a dead end', async () => {
  const steps = ['W1:write x1; W1:close', { afterMs: 44, do: 'crash:F' }, 'reboot:F', 'W2:open']
  expect(await columnAfter(staleCache, steps, { spareCopy: 'off' })).toContain('[Start again]')
})
