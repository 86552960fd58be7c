// @slow
import { expect, test } from 'vitest'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { userOf } from '../../../testing/page/page-user.ts'
import { linkOf } from '../links/link.ts'
import { isOnPage } from '../modes/mode.ts'
import { pageText } from '../story/page-text.ts'
import { showStep } from '../story/step-runs.ts'
import { pageHere } from '../story/steps.ts'

const next = (s) => s.storyStep(1)
const back = (s) => s.storyStep(-1)

/** What the class sees. */
function pageOf(state) {
  const { document, inputs, changes, mode } = state
  const { title, notices, caption } = pageText(state)
  return { kind: mode.kind, title, notices, caption, changes, run: runKey(document, inputs) }
}

async function presenting(lesson, index, beforehand = {}) {
  const user = await userOf(lesson)
  for (const [key, value] of Object.entries(beforehand))
    await user.act((s) => s.setParameter(key, value))
  await user.act((s) => s.resume())
  await user.act(() => showStep(user.store, index))
  await user.act((s) => s.present(true))
  return user
}

/** The pages of the next presses, as the lecturer has prepared them. */
async function pagesAhead({ state, act }, presses) {
  const pages = []
  for (let i = 0; i < presses; i++) {
    await act(next)
    pages.push(pageOf(state()))
  }
  return pages
}

test.each([
  ['an experiment', 3, { noVotes: 2 }, {}],
  ['a step', 1, { readOnly: 1 }, {}],
  ['a step with a value that was set beforehand', 1, { readOnly: 2 }, { readOnly: 1 }],
  ['an experiment beside a value that was set beforehand', 3, { noVotes: 2 }, { readOnly: 1 }],
])('after a value in %s, the remote returns to the prepared lesson', async (name, ...row) => {
  const [index, values, beforehand] = row
  const prepared = await presenting('two-phase-commit', index, beforehand)
  const start = pageOf(prepared.state())
  expect(start.changes).toEqual(beforehand)
  const ahead = await pagesAhead(prepared, 3)
  for (const leave of [next, back, (s) => s.resume()]) {
    const user = await presenting('two-phase-commit', index, beforehand)
    const { state, act } = user
    for (const [key, value] of Object.entries(values)) await act((s) => s.setParameter(key, value))
    const staysOnStep = isOnPage(state())
    expect(staysOnStep).toBe(name.startsWith('a step'))
    expect(state().inputs.parameters).toMatchObject(values)
    await act(leave)
    for (let i = 0; i < 10 && !isOnPage(state()); i++) await act(leave)
    const pages = [pageOf(state()), ...(await pagesAhead(user, 2))]
    expect(pages).toEqual(staysOnStep && leave === next ? ahead : [start, ...ahead.slice(0, 2)])
  }
})

test('Undo takes back only the fault that follows a value, and the return ends both', async () => {
  const { state, act, fault } = await presenting('two-phase-commit', 1)
  const start = pageOf(state())
  await act((s) => s.setParameter('readOnly', 1))
  await fault('crash', 'C')
  await act((s) => s.undo())
  expect(state().changes).toEqual({ readOnly: 1 })
  await fault('crash', 'C')
  await act((s) => s.resume())
  expect(pageOf(state())).toEqual(start)
})

test('a value stays if it is in the link, or is set after Present has ended', async () => {
  const { state, act, follow } = await presenting('two-phase-commit', 0)
  await act((s) => s.setParameter('readOnly', 2))
  await act((s) => s.present(false))
  await act((s) => s.setParameter('readOnly', 1))
  await act(next)
  expect(state().changes).toEqual({ readOnly: 1 })
  await follow(linkOf(state()))
  await act((s) => s.present(true))
  await act(back)
  expect(state().changes).toEqual({ readOnly: 1 })
})

test('the steps that only a suggestion’s values have are shown, and then the prepared step returns', async () => {
  const { state, act } = await presenting('lost-reply', 4)
  const start = pageOf(state())
  const set = { duplicateTable: 'off', operation: 'idempotent' }
  await act((s) => s.applySuggestion({ label: 'Repeat safely', set }))
  for (const id of ['duplicate-forgotten', 'answered-idempotent']) {
    expect(pageHere(state())).toBe(id)
    await act(next)
  }
  expect(pageOf(state())).toEqual(start)
})

test('a step that a value leaves out is not passed over', async () => {
  const { state, act } = await presenting('lost-reply', 4)
  expect(pageHere(state())).toBe('duplicate')
  const start = pageOf(state())
  await act((s) => s.setParameter('duplicateTable', 'off'))
  expect(pageHere(state())).not.toBe('duplicate')
  await act(next)
  expect(pageOf(state())).toEqual(start)
})
