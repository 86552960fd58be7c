import { expect, test } from 'vitest'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { optimisticPages } from './document.ts'

test.each([
  ['30ms:call:C2:increment 0', ['committed', 'aborted'], ['p0 = 1']],
  ['30ms:call:C2:increment 1', ['committed', 'committed'], ['p0 = 1', 'p1 = 1']],
  ['1s:call:C2:increment 0', ['committed', 'committed'], ['p0 = 2']],
  ['33ms:reboot:F', ['error'], []],
])('C1 adds 1 to page 0, and then %s', async (action, results, pages) => {
  const { operations, stageAt } = await sandboxRun(optimisticPages, [
    '30ms:call:C1:increment 0',
    action,
  ])
  expect(operations().map((each) => each.split(': ')[1])).toEqual(results)
  expect(stageAt(5000, 'F')).toEqual(pages)
})

test('a transaction that never reaches F shows nothing of the one before it', async () => {
  const { stageAt } = await sandboxRun(optimisticPages, [
    '30ms:call:C1:increment 0',
    '1s:crash:F',
    '2s:call:C1:increment 0',
  ])
  expect(stageAt(1999, 'C1')).toContain('p0 = 1')
  expect(stageAt(2010, 'C1')).toEqual([])
  expect(stageAt(9000, 'C1')).toEqual(['outcome: failed'])
})

test('the reply to a read gives a value, and keeps its former label for stored steps', async () => {
  const { model } = await sandboxRun(optimisticPages, ['30ms:call:C1:increment 0'])
  expect(model.unfolded.all.find(({ label }) => label === 'value 0')?.alias).toBe('0 sold')
})
