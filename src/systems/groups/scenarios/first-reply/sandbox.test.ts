import { expect, test } from 'vitest'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { firstReply } from './document.ts'

test('a restarted replica gets later updates, but not those that it has missed', async () => {
  const { operations, stageAt } = await sandboxRun(firstReply, [
    '10ms:crash:S2',
    '20ms:call:A:send',
    '100ms:reboot:S2',
    '200ms:call:A:send',
  ])
  expect(operations()).toEqual(['send: OK, missed by S2', 'send: OK, reaches every member'])
  expect(stageAt(300, 'S1')).toContain('x = 2')
  expect(stageAt(150, 'S2')).toEqual(['x = 0', 'lacks #1'])
  expect(stageAt(300, 'S2')).toEqual(['x = 1', 'lacks #1'])
})

test('a restarted replica lacks the updates that it had applied', async () => {
  const { stageAt } = await sandboxRun(firstReply, ['20ms:call:A:send', '100ms:reboot:S2'])
  expect(stageAt(99, 'S2')).toEqual(['x = 1', 'has #1'])
  expect(stageAt(150, 'S2')).toEqual(['x = 0', 'lacks #1'])
})

test('a send has its result as soon as the client reports it', async () => {
  const { model, operations } = await sandboxRun(firstReply, ['20ms:call:A:send'])
  const { at } = model.work().decisions.find(({ act }) => act === 'reports OK')
  expect(operations(model.trace.time(at) / 1e6)).toEqual(['send: OK, replicas still at work'])
})
