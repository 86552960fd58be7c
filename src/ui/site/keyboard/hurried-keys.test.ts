import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { HOLD_MS } from '../../lesson/story/use-hold.ts'
import { press } from './keyboard.ts'

const lesson = libraryDocument('two-phase-commit')
const asking = lesson.story.findIndex(({ ask }) => ask)

async function beforeQuestion() {
  const page = testPage()
  await page.open(lesson, { page: { step: lesson.story[asking - 1].id } })
  const hit = (key, timeStamp = 0) =>
    press(page.store, { key, timeStamp, preventDefault: () => undefined })
  return { ...page, hit }
}

test.each(['PageDown', ' '])(
  'a hurried “%s” stops at a question, and a later one reveals',
  async (key) => {
    const { state, act, hit } = await beforeQuestion()
    await act(() => {
      for (let presses = 0; presses < 5; presses++) hit('PageDown')
    })
    await act(() => hit(key))
    expect([state().openQuestion, state().answers]).toEqual([lesson.story[asking].ask, {}])
    await act(() => hit(key, performance.now() + HOLD_MS))
    expect(state().mode.kind).toBe('answer')
  },
)

test.each([
  ['after a choice', (state) => state.choose(0)],
  ['in Present', (state) => state.present(true)],
])('%s, a quick press reveals the answer', async (_, prepare) => {
  const { state, act, hit } = await beforeQuestion()
  await act(() => hit('PageDown'))
  await act(prepare)
  await act(() => hit('PageDown'))
  expect(state().mode.kind).toBe('answer')
})
