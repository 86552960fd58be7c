import { expect, test } from 'vitest'
import { followingsOf } from '../../../../analysis/rules/followings.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { processMigration } from './document.ts'

const play = (...actions) => sandboxRun(processMigration, actions)

test('the program migrates back with its count, also after an attempt has failed', async () => {
  const { operations, stageAt, violations } = await play(
    '50ms:call:C:call',
    '100ms:call:Old:migrate',
    '2s:call:New:migrate',
    '2200ms:isolate:Old',
    '4s:heal:cable',
    '4100ms:call:New:migrate',
    '6s:call:C:call',
  )
  expect(operations()).toEqual([
    'call: 1',
    'migrate: moves to New',
    'migrate: stays on New',
    'migrate: moves to Old',
    'call: 2',
  ])
  expect(stageAt(6100, 'Old')).toContain('running')
  expect(stageAt(6100, 'New')).toEqual(expect.not.arrayContaining(['running', 'counter']))
  expect(violations).toEqual([])
})

test('a crash before the memory grant does not block later migrations', async () => {
  const { operations } = await play(
    '50ms:call:Old:migrate',
    '75.2ms:crash:New',
    '2s:reboot:New',
    '2100ms:call:Old:migrate',
  )
  expect(operations(100)).toEqual(['migrate: waits for memory at the destination'])
  expect(operations()).toEqual(['migrate: stays on Old', 'migrate: moves to New'])
})

test.each([
  ['New', true],
  ['Old', false],
])('on the way back, a restart of %s follows the source’s rule: %s', async (host, follows) => {
  const { model } = await play(
    '50ms:call:Old:migrate',
    '2s:call:New:migrate',
    `2200ms:reboot:${host}`,
  )
  const restarts = followingsOf(model).filter(({ rule }) => rule === 'restart')
  expect(restarts.map((each) => model.trace.nameOf(each.host))).toEqual(follows ? [host] : [])
})

test('the destination keeps its pages when the source gives up without telling it', async () => {
  const { stageAt, operations } = await play('50ms:call:Old:migrate', '300ms:isolate:New')
  expect(operations()).toEqual(['migrate: stays on Old'])
  expect(stageAt(20_000, 'New')).toContain('•')
  expect(stageAt(20_000, 'New')).toEqual(stageAt(310, 'New'))
})
