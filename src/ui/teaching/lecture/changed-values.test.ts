// @slow
// Any value may be changed on a lecturer's own pages, also beside their own questions.
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { curveValues } from '../../../many-runs/lab/parameter-curve.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { storyParameters } from '../../../scenario/document/story/story-parameters.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { checksumOfPage } from '../../../sharing/links/lecture-words.ts'
import { RandomStream } from '../../../simulation/engine/random.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { undoChanges } from '../../store/changes/parameter-actions.ts'
import { isAnswerShown, questionHere } from '../../store/story/questions.ts'
import { pageHere, pictureHere } from '../../store/story/steps.ts'
import { openOwnLecture } from './editing.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
})
afterAll(() => vi.unstubAllGlobals())

const QUESTION = {
  text: 'Is it over?',
  choices: [{ text: 'Yes' }, { text: 'No' }],
  correct: 0,
  because: 'It is.',
}

/** Every step has the lecturer's heading and caption, and every second one their question. */
function rewordedLesson(lesson) {
  const words = activeSteps(lesson).map(({ id }, i) => ({
    page: id,
    title: `Mine ${i}`,
    passages: ['My words.'],
    ...(i % 2 === 0 && { question: QUESTION }),
    checksum: checksumOfPage(lesson, id),
  }))
  return { ...lecturePart(lesson.title, startLink(lesson.id)), words }
}

function ownSteps(lesson) {
  const choices = QUESTION.choices.map(({ text }) => ({ text, is: '=', value: '' }))
  const steps = [1, 3, 60, 120].map((ms, i) => ({
    time: ms * 1e6,
    title: `Mine ${i}`,
    text: 'My words.',
    run: 0,
    ...(i % 2 === 0 && { question: { ...QUESTION, choices } }),
  }))
  const run = { switches: {}, seed: 1, interventions: [] }
  const annotation = { title: '', takeaway: '', steps, run, runs: [{ title: '', ...run }] }
  return lecturePart('My steps', startLink(lesson.id, { annotation }))
}

async function lecturerOf(part) {
  const user = lecturer()
  const seen = { heldPictures: 0 }
  // In a browser, the picture reads the state that it holds whenever the store changes.
  user.store.subscribe(({ held }) => {
    if (held && pictureHere(held)) seen.heldPictures++
  })
  await user.finish(openOwnLecture(user.store, { title: 'Mine', lessons: [part] }))
  return { ...user, seen }
}

test.each([
  ['a reworded two-phase-commit', rewordedLesson, 'two-phase-commit'],
  ['a reworded store-and-forward', rewordedLesson, 'store-and-forward'],
  ['own steps', ownSteps, 'two-phase-commit'],
])('random values on %s can be taken back, and lead to the same page', async (name, partOf, id) => {
  const lesson = libraryDocument(id)
  const user = await lecturerOf(partOf(lesson))
  const random = new RandomStream(1, name)
  const pick = (all) => all[random.below(all.length)]
  const rows = (await user.rows()).filter(({ title }) => title.startsWith('Mine'))
  const reached = new Set()
  for (const row of [...rows, ...rows].slice(0, 8)) {
    await user.jump(row)
    const page = pageHere(user.state())
    const isAsked = questionHere(user.state())?.question === QUESTION.text
    for (const isRevealed of isAsked ? [false, true] : [false]) {
      if (isRevealed) await user.act((s) => s.reveal())
      const parameter = pick(storyParameters(lesson))
      await user.act((s) => s.openCard(parameter.key))
      await user.act((s) => s.setParameter(parameter.key, pick(curveValues(parameter))))
      if (parameter.key in user.state().changes)
        reached.add(isAsked ? (isRevealed ? 'answer' : 'question') : 'words')
      await user.act((s) => s.setPane('story'))
      await user.act((s) => s.resume())
      await user.act(() => undoChanges(user.store))
      expect([pageHere(user.state()), user.state().changes]).toEqual([page, {}])
      expect(user.column()).toContain(isAnswerShown(user.state()) ? QUESTION.because : row.title)
    }
  }
  expect([...reached].sort()).toEqual(['answer', 'question', 'words'])
  expect(user.seen.heldPictures).toBeGreaterThan(0)
})
