// @slow
// A changed value does not give away the answer to an open question.
import { expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { fixtureDocument } from '../../../testing/fixtures/scenarios.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { sliderHere } from '../../lesson/story/step-slider.tsx'
import { comparisonsHere } from '../../store/changes/before.ts'
import { offersMap } from '../../store/changes/what-if.ts'
import { linkOf } from '../../store/links/link.ts'
import { isAsking } from '../../store/story/questions.ts'
import { pageHere } from '../../store/story/steps.ts'
import { FILES } from '../../teaching/share/files.ts'
import { omittedFromFile } from '../../teaching/share/omitted-work.ts'
import { ParametersPane } from './parameters-pane.tsx'

/** Whatever hides a result asks whether the question is open, so that must still be so, with the same picture. */
async function expectUnmoved(user, key, value) {
  const [page, picture] = [pageHere(user.state()), user.picture()]
  await user.act((s) => s.openCard(key))
  await user.act((s) => s.setParameter(key, value))
  expect(user.text(ParametersPane)).toContain('The result is hidden')
  expect(user.text(ParametersPane)).not.toContain('→')
  await user.act((s) => s.setPane('story'))
  const state = user.state()
  expect([isAsking(state), pageHere(state), user.picture()]).toEqual([true, page, picture])
  expect(offersMap(state)).toBe(false)
}

test('a value waits for the steps after the question, also in a link', async () => {
  const user = await userOf('store-and-forward', { page: { step: 'ask-size', question: 'size' } })
  await expectUnmoved(user, 'hops', 5)
  expect(user.column()).toContain('Shown without Lines on the shortest path: 5')
  expect(user.column()).not.toContain('172')
  expect(comparisonsHere(user.state())).toEqual([])
  expect(user.text(ParametersPane)).toContain('1 changed')
  const saved = JSON.parse(await (await FILES.json(user.state())).text())
  expect(saved.story).toHaveLength(user.state().document.story.length)
  expect(omittedFromFile(user.state())).toContain('does not contain your values')
  const reader = pageUser()
  await reader.follow(linkOf(user.state()))
  expect([isAsking(reader.state()), reader.state().changes]).toEqual([true, { hops: 5 }])
  await user.act((s) => s.reveal())
  expect(user.column()).toContain('172')
  await user.act((s) => s.storyStep(1))
  expect(user.state().inputs.parameters.hops).toBe(5)
})

test.each([
  ['protocolMicros', 0],
  ['overlap', 'off'],
])('a question stays open when %s changes', async (key, value) => {
  const user = await userOf('how-much-of-the-wire', { page: { step: 'overlap', question: 'rate' } })
  await expectUnmoved(user, key, value)
})

test('a question of practice stays open, also beside the code', async () => {
  const user = pageUser()
  await user.follow(signLink('p.two-phase-commit@3!practice=crash-after-commit-point'))
  await expectUnmoved(user, 'forceMs', 5)
  const student = await userOf('causal-multicast')
  while (!isAsking(student.state())) await student.act((s) => s.storyStep(1))
  student.store.setState({ code: true })
  const { key, values } = student.state().document.switches.find(({ kind }) => kind === 'choice')
  await expectUnmoved(student, key, values.at(-1).value)
})

test('a lecturer’s question stays open, and takes the place of its step’s slider', async () => {
  const question = { text: 'How long?', choices: [{ text: 'A' }, { text: 'B' }], because: '' }
  const words = [{ page: 'forward', question: { ...question, correct: 0 } }]
  const lessons = [{ ...lecturePart('Mine', startLink('store-and-forward')), words }]
  const user = lecturer()
  const lecture = { title: 'Mine', lessons, index: 0 }
  await user.follow(startLink('store-and-forward', { lecture, page: { step: 'forward' } }))
  expect(sliderHere(user.state())).toBeUndefined()
  await expectUnmoved(user, 'hops', 5)
})

test('a question about the main run follows a value, unless it would not arise', async () => {
  const user = pageUser()
  const lesson = fixtureDocument('lost-reply')
  const at = { kind: 'executed', entity: 'A.client/send2' }
  const story = [{ ...lesson.story.find(({ ask }) => ask), at }]
  const inputs = { ...defaultInputs(lesson), parameters: { requests: 2 } }
  await user.open({ ...lesson, story }, { authored: true, inputs })
  while (!isAsking(user.state())) await user.act((s) => s.storyStep(1))
  await user.act((s) => s.setParameter('retransmitMs', 200))
  expect([isAsking(user.state()), user.state().inputs.parameters.retransmitMs]).toEqual([true, 200])
  await expectUnmoved(user, 'requests', 1)
  expect(user.state().notice.sentence).toMatch(/answer it first. Nothing was changed.$/)
  expect(user.state().changes).toEqual({ retransmitMs: 200 })
})
