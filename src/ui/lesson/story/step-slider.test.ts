// @slow
import { expect, test } from 'vitest'
import { checkStepSlider } from '../../../scenario/document/validate/validate-slider.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { setParameters } from '../../store/changes/parameter-actions.ts'
import { turnToPage } from '../../store/links/lecture.ts'
import { linkOf } from '../../store/links/link.ts'
import { pageText } from '../../store/story/page-text.ts'
import { stepHere } from '../../store/story/steps.ts'
import { openingOnScreen } from '../../teaching/share/walk-lesson.ts'

type User = ReturnType<typeof pageUser>

const slide = (user: User, values: Record<string, number>): Promise<unknown> =>
  user.act(() => setParameters(user.store, values, true))

async function withSixHops(): Promise<User> {
  const user = await userOf('store-and-forward', { page: { step: 'forward' } })
  await slide(user, { hops: 6 })
  return user
}

test('the caption keeps its own numbers, and the page says which run it describes', async () => {
  const user = await userOf('store-and-forward', { page: { step: 'forward' } })
  const { title, caption } = pageText(user.state())
  expect(user.column()).not.toContain(stepHere(user.state()).suggestions[0].label)
  await slide(user, { hops: 6 })
  expect(user.state().run.inputs.parameters.hops).toBe(6)
  expect(pageText(user.state())).toMatchObject({ title, caption })
  expect(caption).toContain('333')
  expect(user.column()).toMatch(/takes 333.*Written for \w[\w ]* = 4/s)
  expect(pageText(user.state()).notices.join()).toMatch(
    /6\*\*\. The text was written for \*\*\w[\w ]* = 4/,
  )
})

test.each<[string, (user: User) => unknown]>([
  ['Next', (user) => user.state().storyStep(1)],
  ['Back', (user) => user.state().storyStep(-1)],
  ['Home', (user) => user.state().toStart()],
  ['a dot', (user) => turnToPage(user.store, 'setup')],
])('%s leaves the step, and ends its slider’s value', async (_, leave) => {
  const user = await withSixHops()
  await user.act(() => leave(user))
  expect(stepHere(user.state()).id).not.toBe('forward')
  expect(user.state().changes).toEqual({})
  expect(user.state().inputs.parameters.hops).not.toBe(6)
})

test('a link gives the same page, and its value ends with the step too', async () => {
  const [user, reader] = [await withSixHops(), pageUser()]
  await reader.follow(linkOf(user.state()))
  expect([reader.column(), reader.picture()]).toEqual([user.column(), user.picture()])
  expect(linkOf(reader.state())).toBe(linkOf(user.state()))
  await reader.act((s) => s.storyStep(1))
  expect(reader.state().changes).toEqual({})
})

test('slides and handouts do not take the slider’s value', async () => {
  const state = (await withSixHops()).state()
  const { changes, main } = openingOnScreen(state, state.document)
  expect([changes, main.parameters]).toEqual([{}, {}])
})

test('a value from the Parameters pane outlasts the slider’s, also in a link', async () => {
  const [user, reader] = [
    await userOf('store-and-forward', { page: { step: 'forward' } }),
    pageUser(),
  ]
  await user.act((s) => s.setParameter('hops', 3))
  await reader.follow(linkOf(user.state()))
  await slide(user, { hops: 6 })
  for (const each of [user, reader]) {
    await each.act((s) => s.storyStep(1))
    expect(each.state().changes).toEqual({ hops: 3 })
  }
})

test.each([
  [{ ask: 'size' }, {}, '“ask” cannot have a slider'],
  [{}, { switch: 'service' }, 'has no slider'],
  [{}, { max: 9 }, 'a range within 1 to 8, not 1 to 9'],
  [{}, { metric: 'beauty' }, 'lists no metric'],
])('a step with %j and a slider with %j are refused', (step, fields, sentence) => {
  const slider = { switch: 'hops', metric: 'deliveryMs', ...fields }
  const check = (): void =>
    checkStepSlider(libraryDocument('store-and-forward'), { ...step, slider }, '')
  expect(check).toThrow(sentence)
})
