// @slow
import { expect, test } from 'vitest'
import { trial } from '../../../../testing/runs/trial.ts'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { buttonsOf } from '../../../../ui/experimenting/sandbox/presses.ts'
import { document } from './document.ts'

test('the ring names and marks the keys that a departure has moved', async () => {
  const { rows, figure } = await playSandbox(document, ['0ms:call:N14:leave'])
  const { keys, notes } = figure('lookup')
  expect(rows).toEqual(['hands K9 and K14 to N21'])
  expect(keys.filter(({ tone }) => tone === 'group').map(({ at }) => at)).toEqual([9, 14])
  expect(notes[0].text).toBe('K9 and K14: N14 → N21')
})

test('a restarted server still knows of the server that has joined', async () => {
  const restart = ['50ms:crash:N21', '51ms:reboot:N21']
  const actions = ['0ms:call:N26:join', ...restart, '60ms:call:N21:lookup 24']
  expect((await playSandbox(document, actions)).rows).toEqual(['now holds K24', 'N26, by N21'])
})

test('the repeats of a blocked join do not replace the picture of a later lookup', async () => {
  const actions = ['0ms:crash:N56', '1ms:call:N26:join', '10ms:call:N1:lookup 9']
  expect((await playSandbox(document, actions)).figure('lookup').title).toMatch(/^N1 looks up K9/)
})

test('a JOIN is called resent only after a fault', async () => {
  const join = '1ms:call:N26:join'
  const { events } = await playSandbox(document, [join])
  expect(events).toContain('N26 asks N32 again, because a server confirms only')
  expect(events).not.toContain('resends')
  expect((await playSandbox(document, ['0ms:crash:N32', join])).events).toContain(
    'N26 resends JOIN',
  )
})

test.each([
  ['even', 'N8:lookup 54'],
  ['3,20', 'N3:lookup 54'],
  ['3,21', 'N21:lookup 9'],
])('with the ring %s, the buttons ask its own servers', (ring, lookup) => {
  const { offers } = trial(document, { parameters: { byHand: 'on', ring } }, 'nothing').setup
  expect(buttonsOf(document, offers).map(({ calls }) => calls[0])).toEqual([lookup, 'N26:join'])
})
