import { expect, test } from 'vitest'
import { reasonsOf } from '../../../../analysis/sandbox/deciding-reasons.ts'
import { askedIn } from '../../../../analysis/sandbox/operation-rows.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { orderedMulticast } from './document.ts'

const DELIVERED = 'send: delivered in order'

test.each([
  ['a member that is not missed yet', ['100ms:reboot:R3'], 'R3'],
  ['an excluded member', ['100ms:crash:R3', '15s:reboot:R3'], 'R3'],
  ['the first sequencer', ['100ms:crash:R1', '15s:reboot:R1'], 'R1'],
  ['an elected sequencer', ['100ms:reboot:R3', '1s:call:R4:send', '15s:reboot:R3'], 'R3'],
])('after its restart, %s catches up and multicasts', async (_, faults, host) => {
  const { operations, stageAt, violations } = await sandboxRun(orderedMulticast, [
    '1ms:call:R3:send',
    ...faults,
    `20s:call:${host}:send`,
  ])
  expect(new Set(operations())).toEqual(new Set([DELIVERED]))
  expect(operations(50)).toEqual([DELIVERED])
  const log = (machine) => stageAt(21_000, machine).slice(0, 1 + operations().length)
  expect(log(host)).toEqual(log('R5'))
  expect(log(host)[1]).toBe('B1')
  expect(violations).toEqual([])
})

test('a delivered message stays delivered when all members crash later', async () => {
  const crashes = ['R1', 'R2', 'R4', 'R5'].map((host) => `1s:crash:${host}`)
  const { operations } = await sandboxRun(orderedMulticast, [
    '0ms:crash:R3',
    '1ms:call:R2:send',
    ...crashes,
  ])
  expect(operations(500)).toEqual([DELIVERED])
})

test('a member that has left the group is offered a restart, which lets it multicast again', async () => {
  const steps = ['isolate:R3; R3:send', 'heal:cable']
  expect(await columnAfter(orderedMulticast, steps)).toContain('[Restart R3]')
  const column = await columnAfter(orderedMulticast, [...steps, 'reboot:R3', 'R3:send'])
  expect(column).not.toContain('[Restart R3]')
  expect(column.join()).toContain('delivered in order')
})

test('a number that the sequencer’s crash has voided explains no delivery', async () => {
  const actions = [
    '0ms:call:R2:send',
    '0ms:call:R3:send',
    '2.198239ms:crash:R1',
    '501.768985ms:reboot:R1',
  ]
  const { model } = await sandboxRun(orderedMulticast, actions)
  const numbers = model.work().decisions.flatMap(({ act, rule }) => (rule === 'numbers' ? act : []))
  expect(numbers).toEqual(['numbers B1 as #1', 'numbers A1 as #1', 'numbers B1 as #2'])
  const reasons = reasonsOf(model, askedIn(model, actions.map(parseFault), []), ['numbers * as'])
  expect(reasons.map(({ sentence }) => /numbers.*#\d/.exec(sentence)[0])).toEqual(numbers.slice(1))
})
