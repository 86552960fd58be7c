import { expect, test } from 'vitest'
import { userOf } from '../../../testing/page/page-user.ts'

test.each([
  ['computer-room', 'M1'],
  ['semaphores-and-threads', 'S'],
])('in %s, Isolate is folded only beside the inside of %s', async (lesson, machine) => {
  const { store, menu } = await userOf(lesson)
  const offers = () =>
    [false, true].map((more) => menu(machine, more).includes(`Isolate ${machine}`))
  store.setState({ tab: 'timeline' })
  expect(offers()).toEqual([true, false])
  store.setState({ tab: 'diagram' })
  expect(offers()).toEqual([false, true])
})
