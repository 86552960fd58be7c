// @slow
// Code takes the place of a page's text, so no key may answer a question that it hides.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { KEYS } from '../../site/keyboard/keyboard.ts'
import { isAsking } from '../story/questions.ts'
import { answerHere } from './mode.ts'

const { store, state, act, open } = testPage()
const press = (key) => act((s) => KEYS.find(({ keys }) => keys.includes(key)).act(s, key))

test.each(['PageDown', 'r', '1'])('%s first shows a question that Code hides', async (key) => {
  const lesson = libraryDocument('raft-election')
  store.setState({ answers: {} })
  await open(lesson, { page: { step: lesson.story[0].id }, code: true })
  for (let i = 0; i < lesson.story.length && !isAsking(state()); i++) await press('PageDown')
  expect([state().code, isAsking(state())]).toEqual([true, true])
  await press(key)
  expect([state().code, answerHere(state())]).toEqual([false, null])
  expect(state().answers).toEqual({})
  await press(key)
  expect(state().answers).not.toEqual({})
})
