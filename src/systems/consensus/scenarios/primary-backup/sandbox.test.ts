import { expect, test } from 'vitest'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { document } from './document.ts'

test('the write of a restarted client is not taken for a duplicate', async () => {
  const restart = ['20ms:crash:C1', '21ms:reboot:C1']
  const { rows } = await playSandbox(document, [
    '0ms:call:C1:write 1',
    ...restart,
    '30ms:call:C1:write 2',
    '50ms:call:C2:read',
  ])
  expect(rows).toEqual(['written at S1', 'written at S1', 'x = 2'])
})
