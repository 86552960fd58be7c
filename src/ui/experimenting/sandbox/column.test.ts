// @slow
// The side column says each thing once, under the operation that it is about, and only while it is true.
import { expect, test } from 'vitest'
import { withSubject } from '../../../analysis/lesson/subject.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import {
  columnAfter,
  misplacedReasons,
  pageAfter,
} from '../../../testing/sandbox/sandbox-column.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { explanationHere } from '../../store/changes/experiment.ts'
import { openAccount } from '../../store/modes/account.ts'
import { rowsHere } from './press-rows.ts'
import { Violations } from './warnings.tsx'

async function userIn(id) {
  const user = pageUser()
  await user.open(libraryDocument(id), { entersSandbox: true })
  return user
}

test.each([
  [
    'primary-backup',
    ['C1:write 1', { after: 'C1 writes', do: 'isolate:S1' }, { after: 'S2 receives INSTALLED' }],
    'V makes S2 the primary',
  ],
  [
    'raft-election',
    [
      'S1:elect',
      { after: 'becomes leader', afterMs: 30, do: 'isolate:S1' },
      { after: 'S4 becomes' },
    ],
    'S4 becomes leader',
  ],
])('in %s, a later change of leader is an event, and no reason', async (id, steps, words) => {
  const column = await columnAfter(libraryDocument(id), steps)
  expect(column.filter((line) => line.includes(words))).toEqual([expect.stringMatching(/^\w/)])
})

test('after an earlier crash, the reasons of a deadlock stand under their own transactions', async () => {
  const { state } = await pageAfter(libraryDocument('two-phase-commit'), [
    'C:run 1',
    { after: 'P3 sends YES', do: 'crash:C' },
    { afterMs: 2500, do: 'D:run 2' },
    { afterMs: 1600, do: 'reboot:C' },
    { afterMs: 200, do: 'C:run 3' },
    { afterMs: 1, do: 'D:run 4 backwards' },
  ])
  expect(rowsHere(state()).flatMap(({ reasons }) => reasons)).toContainEqual(
    expect.stringMatching(/aborts T\d alone/),
  )
  expect(misplacedReasons(state())).toEqual([])
})

test('the latest events do not repeat a row', async () => {
  const { press, column } = await userIn('name-lookup')
  await press('Open n0')
  expect(column().match(/opens n0/g)).toHaveLength(1)
})

test('a violation is named while it lasts, and is cleared when its repair has ended it', async () => {
  const user = await userIn('leader-election')
  await user.ask('P5', 'Hold an election')
  await user.fault('isolate', 'P5')
  await user.ask('P1', 'Hold an election')
  expect(user.text(Violations)).toMatch(/^✕ Violated: “At most one/)
  await user.fault('heal', 'cable')
  expect(user.column()).toContain('P4 steps down')
  expect(user.text(Violations)).toBe('')
})

async function orphanOnW3() {
  const user = await userIn('job-as-a-group')
  await user.press('Create the job')
  await user.fault('isolate', 'W3')
  await user.press('Destroy it')
  await user.fault('heal', 'cable')
  return user
}

test('a violation that outlasts the repair keeps one line, and is named again if it recurs', async () => {
  const { text, press, fault } = await orphanOnW3()
  expect(text(Violations)).toMatch(/^✕ Earlier: 1 violation\nViolated: “no process outlives/)
  await press('Destroy it')
  expect(text(Violations)).toBe('')
  await press('Create the job')
  await fault('isolate', 'W2')
  await press('Destroy it')
  expect(text(Violations)).toMatch(/^✕ Violated: “no process outlives its job”\.\n.*W2/)
})

test('Explain’s picture goes back to the violation in its headline', async () => {
  const { store, state, act, press } = await orphanOnW3()
  const healedNs = state().inputs.interventions.at(-1).time
  await press('Destroy it')
  await act(() => openAccount(store))
  expect(explanationHere(state()).title).toBe('DESTROY misses the job’s processes on W3')
  expect(state().cursor.time).toBeLessThanOrEqual(healedNs)
})

test('Explain leaves out the heartbeats between two operations', async () => {
  const steps = ['C1:write 1', { afterMs: 600, do: 'C2:read' }, { after: 'C2 reads' }]
  const { store, state, act } = await pageAfter(libraryDocument('raft-log'), steps)
  await act(() => openAccount(store))
  const model = lessonModelOf(state().run)
  const { show } = explanationHere(state()).steps.at(-1).picture
  const [from, to] = state().inputs.interventions.map(({ time }) => model.trace.firstAt(time))
  const heartbeatsIn = ({ unfolded }) =>
    unfolded.all.filter(({ label, at }) => label === 'heartbeat' && from < at && at < to).length
  expect(heartbeatsIn(model)).toBeGreaterThan(24)
  expect(heartbeatsIn(withSubject(model, show))).toBe(0)
})
