import { expect, test } from 'vitest'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { priceOfConsistency } from './document.ts'

const results = async (...actions) => (await sandboxRun(priceOfConsistency, actions)).operations()

test('a restarted writer does not use the number of its unfinished write again', async () => {
  const { model, operations } = await sandboxRun(priceOfConsistency, [
    '300ms:call:A:write x',
    '320ms:reboot:A',
    '1s:call:A:write y S3 S4 S5',
    '2s:call:B:read',
  ])
  const acts = model.work().decisions.map(({ act }) => act)
  expect(acts.filter((act) => act.startsWith('numbers'))).toEqual([
    'numbers the write v1',
    'numbers the write v3',
  ])
  expect(operations().at(-1)).toBe('read: y')
})

test('a replica with a new disk catches up with a write from before the writer’s restart', async () => {
  const operations = await results(
    '300ms:call:A:write x',
    '1s:reboot:A',
    '2s:crash:S3',
    '2001ms:replace:S3/disk',
    '2100ms:reboot:S3',
    '4s:call:B:read S3 S4 S5',
  )
  expect(operations.at(-1)).toBe('read S3 S4 S5: x')
})

test('a read says that it overlaps a write, and a replica shows its text', async () => {
  const { model, operations, stageAt } = await sandboxRun(priceOfConsistency, [
    '300ms:call:A:write x',
    '300ms:call:B:read',
    '1s:call:B:read',
  ])
  expect(operations()).toEqual(['write x: x', 'read: v0', 'read: x'])
  const remarks = model.work().operations.map(({ words }) => words)
  expect(remarks).toEqual([undefined, 'v0 (overlaps a write)', undefined])
  expect(stageAt(1000, 'S1')).toEqual(['v1', '“x”'])
})

test('the clients show the sizes of their quorums', async () => {
  const { stageAt } = await sandboxRun(priceOfConsistency, ['300ms:call:B:read'], { r: 2, w: 4 })
  expect(['A', 'B'].flatMap((client) => stageAt(300, client))).toEqual(
    Array(2).fill('R = 2, W = 4'),
  )
})
