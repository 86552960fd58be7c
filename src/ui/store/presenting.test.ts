import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { testPage } from '../../testing/page/page.ts'
import { openSuccessor } from './modes/left-pages.ts'
import { isAnswerShown, questionHere } from './story/questions.ts'

test.each([
  ['Share', (s) => s.show('share')],
  ['a blank screen', (s) => s.setBlank(true)],
])('an answer is shown although %s interrupts its motion', async (_, interrupt) => {
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(libraryDocument('two-phase-commit'))
  await act((s) => s.present(true))
  while (!questionHere(state())) await act((s) => s.storyStep(1))
  await act((s) => s.reveal())
  expect([state().playing, isAnswerShown(state())]).toEqual([true, false])
  await act(interrupt)
  expect([state().playing, isAnswerShown(state())]).toEqual([false, true])
})

test.each(['wire', 'timeline'])(
  'the next lesson opens on its diagram after the %s',
  async (tab) => {
    const { state, act, open } = testPage()
    await open(libraryDocument('ethernet-collision'))
    await act((s) => s.setTab(tab))
    await act((s) => openSuccessor({ ...s, successor: 'lost-reply' }))
    expect([state().document.id, state().tab]).toEqual(['lost-reply', 'diagram'])
  },
)
