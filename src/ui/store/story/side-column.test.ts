// @slow
// What the side column says on the pages of a lesson.
import { expect, test } from 'vitest'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { fixtureDocument } from '../../../testing/fixtures/scenarios.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { documentFrom } from '../../../testing/protocols/planted.ts'
import { NotesPane } from '../../lesson/story/notes-pane.tsx'
import { PaneButtons } from '../../lesson/story/pane-buttons.tsx'
import { Progress } from '../../lesson/story/progress.tsx'
import { isAtTakeaway } from '../modes/mode.ts'
import { lessonPlace } from './lecture-part.ts'

test('a question hides its note, and feedback is not projected', async () => {
  const lesson = libraryDocument('two-phase-commit')
  const { id, note, ask } = lesson.story.find((each) => each.id === 'participant-failure')
  const { choices } = lesson.predictions.find((each) => each.id === ask)
  const wrong = choices.findIndex(({ feedback }) => feedback)
  const { act, text, column } = await userOf(lesson.id, { page: { step: id } })
  expect(text(NotesPane)).toContain('Its note appears with the answer')
  expect(text(NotesPane)).not.toContain(note.slice(0, 40))
  await act((s) => s.choose(wrong))
  await act((s) => s.reveal())
  expect(column()).toContain(choices[wrong].feedback)
  expect(text(NotesPane)).toContain(note.slice(0, 40))
  expect(text(PaneButtons)).toContain('Notes')
  await act((s) => s.present(true))
  expect(column()).toContain('The answer')
  expect(column()).not.toContain(choices[wrong].feedback)
  expect(text(PaneButtons)).not.toContain('Notes')
})

test('an answer keeps the premise and the dot of its question', async () => {
  const steps = activeSteps(libraryDocument('first-reply'))
  const index = steps.findIndex(({ ask }) => ask)
  const { act, markup, column } = await userOf('first-reply', { page: { step: steps[index].id } })
  await act((s) => s.reveal())
  expect(column()).toContain('The answer')
  expect(column()).toContain(steps[index].text)
  expect(markup(Progress).match(/(?<=data-reached=")\w+/g)).toEqual(
    steps.map((_, i) => String(i <= index)),
  )
})

test('the story follows the parameters', async () => {
  const { act, open, column } = pageUser()
  await open(documentFrom(JSON.stringify(fixtureDocument('message-exchange'))), { authored: true })
  async function lastStep() {
    await act((s) => s.toStart())
    for (let i = 0; i < 12 && !column().includes('Send returns with'); i++)
      await act((s) => s.storyStep(1))
    return column()
  }
  expect(await lastStep()).toContain('At 10 MHz an exchange between two machines takes 2.54 ms')
  await act((s) => s.setParameter('place', 'local'))
  expect(await lastStep()).toContain('At 10 MHz an exchange on one machine takes 0.77 ms')
})

test('a lecture that was shared on a released page opens it, and goes on to its next lesson', async () => {
  // Release 1.2.0 wrote these links. Their pages have had other runs or instants since.
  const opening = '#s=1p.lost-reply@2!t=3254899.10!step=problem!print=ad0d.6a6f.q3431l'
  const question =
    '#s=1p.pipeline@8~checkMs=5~printMs=5~readMs=5!t=51704838.16!step=ask-faster!print=c0b4.fe2a.bpqf2g'
  const lessons = [
    { title: 'First', link: [opening] },
    { title: 'Second', link: [question] },
  ]
  const lecture = { title: 'Week 3', lessons, index: 0 }
  const { state, act, column, follow } = pageUser()
  await follow(encodeLink({ ...decodeLink(opening).state, lecture }))
  expect(column()).toContain(activeSteps(libraryDocument('lost-reply'))[0].title)
  for (let i = 0; i < 30 && !isAtTakeaway(state()); i++) await act((s) => s.storyStep(1))
  await act((s) => s.storyStep(1))
  await expect.poll(() => state().document.id, { timeout: 60_000 }).toBe('pipeline')
  await act(() => undefined)
  expect(lessonPlace(state())).toEqual({ index: 1, length: 2 })
  expect(column()).toMatch(/Step 6 of 7.*Predict/s)
})
