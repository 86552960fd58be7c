// @slow
import { expect, test } from 'vitest'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { columnAfter, columnOf, pageAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { document } from './document.ts'

test.each([
  [['0ms:crash:P1', '1ms:call:P2:request', '9ms:reboot:P1']],
  [['0ms:call:P1:request', '0ms:call:P2:request', '5ms:crash:P1', '9ms:reboot:P1']],
])('a request that a crash has taken says why it waits after %j', async (actions) => {
  const { rows, events } = await playSandbox(document, actions)
  expect(rows.at(-1)).toBe('will get no REPLY from P1')
  expect(events.match(/P2 waits in vain for P1, because/g)).toHaveLength(1)
})

test('a request that arrives after the restart is not given up', async () => {
  const actions = ['0ms:call:P2:request', '1ms:crash:P1', '1.5ms:reboot:P1']
  const { rows, events } = await playSandbox(document, actions)
  expect(rows).toEqual(['P2 enters first'])
  expect(events).not.toContain('in vain')
})

test('asking again frees a stranded process, and those behind it', async () => {
  const stranded = ['0ms:crash:P3', '0ms:call:P1:request', '4ms:reboot:P3', '4ms:call:P2:request']
  const { rows, violated } = await playSandbox(document, [
    ...stranded,
    '9ms:call:P2:repeat',
    '12ms:call:P1:repeat',
  ])
  expect([rows, violated]).toEqual([
    ['P1 enters first', 'P2 enters second', 'sent to P1', 'sent to P3'],
    [],
  ])
})

test.each([
  ['ricart-agrawala', 'P3', '[P2 asks again]', 'P2:repeat'],
  ['ring', 'P2', '[Restart P1]', 'reboot:P1'],
])(
  '%s offers a remedy that works after %s was cut off',
  async (algorithm, machine, button, remedy) => {
    const steps = [`isolate:${machine}; P2:request`, { afterMs: 10, do: 'heal:cable' }]
    expect(await columnAfter(document, steps, { algorithm })).toContain(button)
    const column = await columnAfter(document, [...steps, remedy], { algorithm })
    expect(column).toContain('P2 enters the critical section first.')
    expect(column).not.toContain(button)
  },
)

test('a central server that has missed a request offers only a new start', async () => {
  const steps = ['crash:S; P1:request', 'reboot:S']
  expect(await columnAfter(document, steps, { algorithm: 'central' })).toContain('[Start again]')
})

test('asking again is not offered while a REPLY is held, which would then count twice', async () => {
  const { state } = await pageAfter(document, [
    'crash:P3; P1:request',
    { after: 'P2 sends REPLY', do: 'hold:{message}@P1=50ms' },
    { afterMs: 5, do: 'reboot:P3' },
  ])
  const at = (ms: number): string[] =>
    columnOf({ ...state(), cursor: { time: ms * 1e6, ordinal: -1 } })
  expect(at(20)).not.toContain('[P1 asks again]')
  expect(at(60)).toContain('[P1 asks again]')
})
