// @slow
import { expect, test } from 'vitest'
import { wholeSystem } from '../../systems/shell/scenarios/whole-system/document.ts'
import { at, typed } from '../../testing/shell/session.ts'
import { Setting } from './guided-setting.ts'

const start = { parameters: { otherUsers: 'brief', workstations: 2 }, work: [], episodes: [] }
/** With this seed, the one user saves, appends and builds. */
const setting = new Setting(wholeSystem, 3, start, { favoursSilences: false })
const checksOf = (change) => setting.run({ ...start, ...change }).failures.map(({ check }) => check)

test('the audit judges a faultless run, and finds nothing wrong', () => {
  const [, { failures, exercised }] = setting.next()
  expect(failures).toEqual([])
  expect(exercised).toEqual(
    expect.arrayContaining(['acknowledged-writes-are-kept', 'final-builds-are-fresh']),
  )
})

test('outages that were never repaired are repaired before the audit', () => {
  const faults = [at(15, 'crash', 'F1'), at(15, 'isolate', 'F2'), at(15, 'destroy', 'W1.shell')]
  const { failures, exercised } = setting.run({ ...start, episodes: faults.map((each) => [each]) })
  expect(failures).toEqual([])
  expect(exercised).toContain('final-builds-are-fresh')
})

test.each([
  ['echo > /tmp/log', 'acknowledged-writes-are-kept'],
  ['cp /tmp/log /tmp/copy && cat /tmp/copy >> /tmp/log', 'acknowledged-writes-are-kept'],
  ['echo old > /w2/note', 'acknowledged-writes-are-kept'],
  ['cd /w2 && make && echo stale > main.o', 'final-builds-are-fresh'],
  ['rm /w2/main.c', 'works-after-repair'],
])('after “%s”, %s fails', (line, check) => {
  expect(new Set(checksOf({ work: [typed(50, line)] }))).toEqual(new Set([check]))
})
