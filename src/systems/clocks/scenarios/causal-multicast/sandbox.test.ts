// @slow
import { expect, test } from 'vitest'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { document } from './document.ts'

const first = '0ms:call:P1:multicast a'

test('a restarted process that has missed nothing takes part again', async () => {
  const actions = [first, '10ms:crash:P1', '11ms:reboot:P1', '12ms:call:P1:multicast b']
  expect((await playSandbox(document, actions)).rows[1]).toBe('[2,0,0], delivered by all')
})

test('one that has missed a message holds back its effects, also through a crash', async () => {
  const missed = ['0ms:crash:P3', first, '10ms:reboot:P3', '11ms:call:P2:multicast b']
  const { rows, events } = await playSandbox(document, [...missed, '20ms:crash:P3'])
  expect(rows).toEqual(['missed by P3', 'held back at P3'])
  expect(events).toContain('an earlier message from P1 is missing')
})

test('a resent message is delivered once, and before the one that it releases', async () => {
  const missed = ['0ms:crash:P3', first, '10ms:reboot:P3', '11ms:call:P2:multicast b']
  const actions = [...missed, '20ms:call:P1:resend', '21ms:call:P1:resend', '40ms:crash:P3']
  const { rows, events } = await playSandbox(document, actions)
  expect(rows.slice(0, 2)).toEqual(['[1,0,0], delivered by all', '[1,1,0], delivered by all'])
  expect(events.match(/\w+ delivers “./g)).toEqual(['P3 delivers “a', 'P3 delivers “b'])
  const { stageAt } = await sandboxRun(document, actions)
  expect(stageAt(41, 'P3')).toEqual(['[1,1,0]', 'a (1.1)', 'b (2.1)'])
})

test('a missed message of which nobody keeps a copy is a dead end', async () => {
  const column = await columnAfter(document, ['crash:P3; P1:multicast m1', 'reboot:P3'], {
    copies: 'off',
  })
  expect(column.join('\n')).toMatch(/lost for good.*\n\[Start again\]/)
})
