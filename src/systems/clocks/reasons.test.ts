// @slow
import { expect, test } from 'vitest'
import { readScreen } from '../../testing/experiments/screen-text.ts'
import { testStated } from '../../testing/protocols/stated.ts'

const byHand = { parameters: { byHand: 'on' } }

testStated('lamport-clocks', [
  ['24.849ms:reboot:P1', { seed: 2134 }, /receives P1’s message at clock value 8/, /maximum/],
  ['11ms:lose:P3/message.1', { seed: 2134 }, /P2 never receives P3’s message/, /does not resend/],
  ['', { seed: 2134, parameters: { ties: 'off' } }, /timestamp 1/, /nothing breaks a tie/],
  [
    '',
    { seed: 2134, parameters: { receive: 'ignore' } },
    /although it was sent at/,
    /ignores the message’s/,
  ],
  ['', { seed: 2134, parameters: { receive: 'reject' } }, /rejects a/, /is ahead of its clock/],
])

testStated('causal-multicast', [
  [
    '39.999ms:reboot:P2 39.999ms:reboot:P3',
    {},
    /“news” after forgetting its cause “question”/,
    /P3 sends “news” again/,
  ],
  ['10.13ms:reboot:P1', {}, /“news” stays in the hold-back queue of P1/, /P1 holds back “news”/],
  [
    '10.13ms:reboot:P1',
    {},
    /“question”/,
    /holds back “question”.* already counts P1’s message number 1/,
  ],
  ['10.13ms:crash:P2', {}, /is never delivered at P2/, /does not resend “notice”/],
  [
    '0ns:delay:P1/post.1@P3=12000',
    { parameters: { causes: 'off' } },
    /P3 delivers “reply” before “question”/,
    /does not wait for “question”/,
  ],
  ['0ns:hold:P3/post.1@P1=10s 1ms:call:P3:multicast X', byHand, /has not reached P1 yet/],
])

testStated('clock-synchronization', [
  ['', { parameters: { path: 'slow-request', polling: 'once' } }, /7 ms ahead/, /only this once/],
  ['200s:reboot:C1', { parameters: { polling: 'never' } }, /never sets/, /polling is off/],
  [
    '1s:lose:C1/request.1',
    {},
    /C1 sets its clock only at a later poll, when it is 12 ms ahead/,
    /C1 goes on drifting, because it cannot notice the loss.* once a minute/,
  ],
  ['1s:delay:C1/request.1=50ms', {}, /C1 sets its clock only at a later poll/, /70 ms is too long/],
  ['1s:isolate:C2', {}, /C2 does not get the time, and its clock drifts on/],
  [
    '1s:delay:C1/request.1=4ms',
    {},
    /C1’s clock is 2 ms ahead/,
    /C1 corrects its clock by −4 ms.* the reply took 12 ms/,
  ],
])

test('events with equal timestamps stand above each other if nothing breaks the tie', async () => {
  const { figure } = await readScreen('lamport-clocks', [], { ties: 'off' })
  const { title, events } = figure('order')
  const first = events.filter(({ label }) => String(label) === '1')
  expect(title).toBe('The same events, sorted by timestamp alone')
  expect(first.length).toBeGreaterThan(1)
  expect(new Set(first.map(({ at }) => at)).size).toBe(1)
})
