// @slow
// A text names a system of the library, so edited code runs without it.
import { afterEach, expect, test, vi } from 'vitest'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { editCode, loadCode, openCode, useCode } from './session.ts'

afterEach(() => vi.unstubAllGlobals())

test('an edit in Code says that it leaves the scenario’s words out', async () => {
  emptyBrowser(vi.stubGlobal)
  const { store, state, act, write } = scenarioTab({ plays: false })
  await write('title Mine\nsystem leader-election\ncrash P4')
  await act(() => openCode(store))
  expect([state().ownScenario.title, state().notice]).toEqual(['Mine', null])
  for (const comment of ['# One\n', '# Two\n']) {
    await act(() => {
      editCode(store, useCode.getState().text + comment, false)
      loadCode(store)
    })
    expect(state().notice?.sentence).toMatch(/without the title, text and captions of “Mine”/)
  }
})
