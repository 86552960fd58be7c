// @slow
import { expect, test } from 'vitest'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { document } from './document.ts'

test('a long diagram shows its latest events, with the arrows among them', async () => {
  const sends = Array.from({ length: 60 }, (_, i) => `${10 * i}ms:call:P1:send P2`)
  const { rows, figure } = await playSandbox(document, [...sends, '600ms:call:P3:local'])
  const { title, events, messages } = figure('timestamps')
  expect(title).toBe('Lamport timestamps of the latest 26 events (not to scale)')
  expect([events.length, messages.length]).toEqual([26, 12])
  expect(rows.slice(-2)).toEqual(['timestamp 60', 'timestamp 1'])
})
