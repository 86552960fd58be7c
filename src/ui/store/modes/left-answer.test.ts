// After an experiment that began at a revealed answer, the user returns to that answer, and not to its question.
import { expect, test } from 'vitest'
import { userOf } from '../../../testing/page/page-user.ts'
import { undoChanges } from '../changes/parameter-actions.ts'
import { isAnswerShown, isAsking } from '../story/questions.ts'
import { pageHere } from '../story/steps.ts'

async function atQuestion() {
  const user = await userOf('lost-reply')
  while (!isAsking(user.state())) await user.act((s) => s.storyStep(1))
  return user
}

test.each([
  ['Undo', (user) => user.act((s) => s.undo())],
  ['Back to the lesson', (user) => user.act((s) => s.resume())],
])('%s after a fault leads to the page on which it was added', async (_, goBack) => {
  const user = await atQuestion()
  const page = pageHere(user.state())
  await user.fault('crash', 'S')
  await goBack(user)
  expect([pageHere(user.state()), isAsking(user.state())]).toEqual([page, true])
  await user.act((s) => s.reveal())
  const [column, picture] = [user.column(), user.picture()]
  await user.fault('crash', 'S')
  expect(user.state().mode.kind).toBe('experiment')
  await goBack(user)
  expect([user.column(), user.picture()]).toEqual([column, picture])
})

test('taking back a value on an answer stays on the answer, also during Present', async () => {
  const user = await atQuestion()
  await user.act((s) => s.setParameter('retransmitMs', 200))
  await user.act((s) => s.reveal())
  await user.act(() => undoChanges(user.store))
  expect([isAnswerShown(user.state()), user.state().changes]).toEqual([true, {}])
  user.store.setState({ presenting: true })
  await user.act((s) => s.openCard('retransmitMs'))
  await user.act((s) => s.setParameter('retransmitMs', 200))
  await user.act((s) => s.setPane('story'))
  await user.act((s) => s.resume())
  expect([isAnswerShown(user.state()), user.state().changes]).toEqual([true, {}])
})
