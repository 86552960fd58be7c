// @slow
// The slides and the handout have all of a scenario's words, however long.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { pageUser } from '../../../testing/page/page-user.ts'
import { resolved } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { stepsOfActions } from '../../teaching/lecture/action-steps.ts'
import { rowsOfSteps } from '../../teaching/lecture/new-steps.ts'
import { openResolved } from './showing.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

test.each([
  ['many words', Array.from({ length: 300 }, (_, i) => `word${i}`).join(' ')],
  ['one word', `${'語'.repeat(898)}${'😀'.repeat(300)}`],
])('a caption of %s continues on further pages, and the result follows it', async (_, words) => {
  const { act, store, state } = pageUser()
  const written = await resolved(`system lost-reply\ncaption ${words}\nA add 5\ncaption ${words}`)
  await act(() => openResolved(store, written))
  const rows = await rowsOfSteps(state(), stepsOfActions(state()))
  const pages = rows.map(({ step }) => step.text)
  const bare = (text) => text.replace(/\s/g, '')
  expect(bare(pages.join(''))).toContain(bare(`${words} ${words} Result: **105**.`))
  expect(pages.filter((text) => !text.isWellFormed())).toEqual([])
})
