// @slow
// A follow-up question is asked in the middle of a lesson.
import { expect, test } from 'vitest'
import { userOf } from '../../../testing/page/page-user.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { allSuggestions } from '../../lesson/story/suggestions.tsx'

test('a second coordinator waits for the lock on x until the first restarts, and is numbered after it', async () => {
  const { state, act, menu, column, fault } = await userOf('two-phase-commit')
  const suggest = (label) =>
    act((s) => s.applySuggestion(allSuggestions(s).find((each) => each.label === label)))
  const operations = () =>
    lessonModelOf(state().run)
      .work()
      .operations.map(({ label, state }) => `${label}: ${state}`)
  await act((s) => s.intervene({ time: 78.5e6, action: 'crash', target: 'C' }))
  expect(menu('P1')).toContain('Operations…')
  await suggest('Update x on a second coordinator')
  expect(operations()).toEqual(['transaction: waiting', 'T2 (value 8): waiting'])
  expect(column()).toContain('D’s T2 (value 8) waits for the lock on x')
  expect(column()).toContain('T1 blocks')
  await fault('reboot', 'C')
  expect(operations()).toEqual(['transaction: failed', 'T2 (value 8): done'])
})

test.each(['lost-reply', 'paxos', 'raft-election'])(
  'in %s, the machines without operations offer the others’, but only in the lesson',
  async (id) => {
    const { state, act, menu } = await userOf(id)
    const { hosts, offers } = state().run.setup
    const names = hosts.map(({ name }) => name)
    const offering = () => names.filter((name) => menu(name).includes('Operations…'))
    expect(offering()).toEqual(names.filter((name) => !offers[name]))
    await act((s) => s.visit('sandbox'))
    expect(offering()).toEqual([])
  },
)
