// @slow
// What a key or a click in the editor writes, and what it leaves alone.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { pageUser } from '../../../testing/page/page-user.ts'
import { resolved } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { typist } from '../../../testing/page/typist.ts'
import { ParameterCard } from '../../experimenting/parameters/parameter-card.tsx'
import { advanceClock } from '../../store/playback/sandbox-clock.ts'
import { resolvedRunHere } from '../../store/resolved-run.ts'
import { openResolved } from '../own-scenario/showing.ts'
import { editAsText } from './editing.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

async function author(text) {
  const [user, written] = [pageUser({ plays: false }), await resolved(text)]
  await user.act(() => openResolved(user.store, written))
  await user.act(() => editAsText(user.store))
  return { ...user, lines: () => user.state().ownScenario.text.trim().split(/\n+/) }
}

test.each([
  ['A set 1', ['Enter'], 'A set 1\n'],
  ['wait 2', ['Enter'], 'wait 2\n'],
  ['wait 2', ['Tab'], 'wait 20 ms'],
  ['wait 2', ['ArrowDown', 'Enter'], 'wait 20 ms'],
])('with a completion open after “%s”, %j gives %j', async (typed, keys, line) => {
  using editor = typist(await author('system lost-reply\n'))
  editor.type(typed)
  expect(await editor.pause()).not.toEqual([])
  for (const key of keys) expect(editor.press(key)).toBe(true)
  expect(editor.text()).toBe(`system lost-reply\n${line}`)
})

test('Undo takes the caret to its change', async () => {
  using editor = typist(await author('system lost-reply\nA add 5\nA get'))
  editor.type(' # Why?')
  editor.click(0)
  editor.press('Mod-z')
  expect(editor.caret()).toBe(editor.text().length)
})

describe('while a pointed operation still plays', () => {
  /** The cursor is in the middle of the operation. */
  async function playing(text, point) {
    const user = await author(text)
    await point(user)
    const { lines, endNs } = resolvedRunHere(user.state())
    while (user.state().cursor.time < lines[0].ns + (endNs - lines[0].ns) / 10)
      advanceClock(user.store, 0.05)
    expect([user.state().playing, user.state().cursor.time < endNs]).toEqual([true, true])
    return user
  }
  const adding = () => playing('system lost-reply\n', (user) => user.ask('A', 'Add to the balance'))
  const crashFromMenu = async (user, target) => {
    await user.act((s) => s.openMenu({ subject: { entity: target } }))
    await user.act((s) => s.intervene({ time: s.menu.time, action: 'crash', target }))
  }

  test('the next action belongs at rest', async () => {
    const user = await adding()
    await user.ask('A', 'Add to the balance')
    await crashFromMenu(user, 'S')
    expect(user.lines().join()).toMatch(/^system lost-reply,A add \d+,A add \d+,crash S$/)
  })

  test.each([
    ['paused', (user) => user.pause()],
    [
      'gone back and pressed Play',
      async ({ act, state }) => {
        await act((s) => s.seek({ time: s.cursor.time - 1000, ordinal: -1 }))
        await act((s) => s.play(true))
        expect(state().playing).toBe(true)
      },
    ],
  ])('it belongs at the cursor if the author has %s', async (_, choose) => {
    const user = await adding()
    await choose(user)
    await crashFromMenu(user, 'S')
    expect(user.lines().join()).toMatch(/A add \d+,(wait .*,|meanwhile )crash S$/)
  })

  test('in a shell it belongs at the prompt', async () => {
    const user = await playing('system whole-system\n', ({ act }) =>
      act((s) => s.typeLine('W1', 'echo 5 > f')),
    )
    await crashFromMenu(user, 'F1')
    expect(user.lines().slice(1)).toEqual(['W1 echo 5 > f', 'crash F1'])
  })
})

test('the parameter of an empty scenario promises no curve', async () => {
  const { state, text } = await author('system lost-reply\n')
  const { document } = state()
  const card = text(ParameterCard, { document, parameter: document.switches[0] })
  expect(card).toMatch(/^The lines are read again/)
})
