// @slow
// A lecturer's words reach every reader of the lecture, start no run, and outlast changes of the library.
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { passagesOf } from '../../../scenario/document/story/ties.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import {
  captionOfPassages,
  checksumOfPage,
  libraryWords,
  rewordedStep,
} from '../../../sharing/links/lecture-words.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { entryLinksOf } from '../../store/links/entry-links.ts'
import { linkOf } from '../../store/links/link.ts'
import { figuresOfRun, pageText } from '../../store/story/page-text.ts'
import { stepHere } from '../../store/story/steps.ts'
import { cuesOf } from '../presenter/cues.ts'
import { lessonSlides } from '../share/deck/lesson-slides.ts'
import { textOf } from '../share/deck/slide.ts'
import { openOwnLecture } from './editing.ts'
import { lectureText, readLecture } from './lecture-file.ts'
import {
  keepOwnWords,
  rewordRow,
  withLibraryCaption,
  withNumbers,
  withPlaceholders,
} from './rewording.ts'
import { moveRow } from './row-edits.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
})
afterAll(() => vi.unstubAllGlobals())

const lesson = libraryDocument('two-phase-commit')
const step = activeSteps(lesson).find(
  ({ text, ties, ask }) => text.includes('{metric:') && ties?.length > 1 && !ask,
)
const PART = lecturePart('Commit', startLink(lesson.id))
const QUESTION = {
  text: 'Who <b>waits</b>?',
  choices: [{ text: 'C' }, { text: 'P1' }],
  correct: 1,
  because: 'It holds a lock.',
}

async function onPage(page, part = PART) {
  const user = lecturer()
  await user.finish(openOwnLecture(user.store, { title: 'Mine', lessons: [part] }))
  await user.jump((await user.rows()).find((row) => row.page === page))
  const reword = async (change) => user.edit(rewordRow((await user.here()).key, change))
  return { ...user, reword }
}

test.each([step.id, TAKEAWAY])(
  'the presenter returns to the reworded heading of %s',
  async (page) => {
    const user = await onPage(page)
    await user.reword((its) => ({ ...its, title: 'My heading' }))
    await user.act((s) => s.visit('sandbox'))
    expect(cuesOf(user.state()).returnTitle).toBe('My heading')
  },
)

test('every step of the library keeps its ties when each passage is reworded', () => {
  const tied = library.flatMap((each) =>
    each.story.filter(({ ties }) => ties).map((its) => [each, its]),
  )
  expect(tied.length).toBeGreaterThan(300)
  for (const [document, { id, ties }] of tied) {
    const passages = libraryWords(document, id).passages.map(
      (text, i) => text && `Mine ${i}: ${text}`,
    )
    const words = [{ page: id, passages, checksum: checksumOfPage(document, id) }]
    const reworded = rewordedStep(
      document,
      { ...PART, words },
      document.story.find((each) => each.id === id),
    )
    expect(passagesOf(reworded.text, reworded.ties), id).toEqual(passages)
    expect(reworded.ties.map(({ at }) => at)).toEqual(ties.map(({ at }) => at))
  }
})

test('words start no run, move with their page, and reach the link, the file, the presenter and the deck', async () => {
  const user = await onPage(step.id)
  const { run, prepared, runs } = user.state()
  const start = vi.spyOn(runs, 'start')
  const passages = libraryWords(lesson, step.id).passages.map((_, i) =>
    i === 2 ? 'Mine, <i>too</i>.' : '',
  )
  await user.reword((its) => ({
    ...its,
    title: 'My heading',
    passages,
    note: 'My note.',
    question: QUESTION,
  }))
  expect(start).not.toHaveBeenCalled()
  expect(user.state().run).toBe(run)
  expect(user.state().prepared).toBe(prepared)
  expect(stepHere(user.state()).ties.map(({ at }) => at)).toEqual([step.ties[1].at])
  await user.edit(moveRow((await user.here()).key, -1))
  const { index, ...contents } = user.state().lecture
  expect(readLecture(lectureText(contents)).lecture).toEqual(contents)
  expect(cuesOf(user.state())).toMatchObject({
    title: 'My heading',
    note: 'My note.',
    answer: '2. P1',
  })

  const student = lecturer()
  await student.follow(entryLinksOf(user.state()).address)
  expect(student.column()).toMatch(/My heading\nMine, <i>too<\/i>\..*Who <b>waits<\/b>\?/s)
  await student.turn(1)
  expect(student.column()).toContain('It holds a lock.')
  const reloaded = lecturer()
  await reloaded.follow(linkOf(student.state()))
  expect(reloaded.column()).toContain('It holds a lock.')

  const slides = (await user.walk()).flatMap((part) => lessonSlides(part.lesson, ''))
  const [asked, answer] = slides.filter(({ title }) => title.endsWith('My heading'))
  expect(asked.caption.map(textOf)).toEqual([
    'Mine, <i>too</i>.',
    'Question. Who <b>waits</b>?',
    'C',
    'P1',
  ])
  expect(answer.caption.map(textOf)).toContain('It holds a lock.')
})

test('an untouched sentence keeps its placeholder, and a reworded number gives way to other values', async () => {
  const user = await onPage(step.id)
  const { passages } = libraryWords(lesson, step.id)
  const figures = figuresOfRun(user.state())
  const shown = passages.map((each) => withNumbers(each, figures))
  const stored = (texts) => texts.map((each) => withPlaceholders(each, passages, figures))
  expect(shown.join()).not.toContain('{')
  expect(stored(shown)).toEqual(passages)
  await user.reword((its) => ({ ...its, passages: stored(shown) }))
  expect(user.state().lecture.lessons[0].words).toBeUndefined()

  const mine = shown.with(-1, 'It took 12 messages, and {metric:none} is text.')
  await user.reword((its) => ({ ...its, passages: stored(mine) }))
  expect(pageText(user.state()).caption.replace('\u2060', '')).toContain(mine.at(-1))
  await user.act((s) => s.setParameter('readOnly', 1))
  await user.act((s) => s.setPane('story'))
  expect(user.column()).not.toContain('It took 12 messages')
})

test('words that were written for a lecture’s own values stay with those', async () => {
  const changes = { readOnly: 1 }
  const part = lecturePart(
    'Commit',
    startLink(lesson.id, { changes, main: { parameters: changes, seed: 1 } }),
  )
  const user = await onPage(step.id, part)
  expect(pageText(user.state()).caption).not.toContain(step.text.slice(0, 15))
  await user.reword((its) => ({ ...its, passages: its.passages.with(-1, 'It took 10 messages.') }))
  expect(pageText(user.state()).caption).toContain('It took 10 messages.')
})

test('after a change in the library the words stay, without ties, until the lecturer has checked them', async () => {
  const passages = ['One.', 'Two.']
  const user = await onPage(step.id, {
    ...PART,
    words: [{ page: step.id, passages, checksum: 'former' }],
  })
  expect((await user.here()).remark).toBe('Check')
  expect(pageText(user.state()).caption).toBe(captionOfPassages(passages))
  expect(stepHere(user.state()).ties).toBeUndefined()
  await user.reword(keepOwnWords(step.ties.length))
  expect((await user.here()).remark).toBe('Reworded')
  expect(pageText(user.state()).caption).toBe(captionOfPassages(passages))
  await user.reword(withLibraryCaption)
  expect(stepHere(user.state())).toEqual(step)
})

test('words for a step that was merged away stay in its successor’s note, also after further edits', async () => {
  const successor = activeSteps(lesson).find(({ aliases }) => aliases)
  const words = [{ page: successor.aliases[0], passages: ['My old caption.'], checksum: 'former' }]
  const user = await onPage(successor.id, { ...PART, words })
  await user.edit(moveRow((await user.here()).key, 1))
  await user.reword((its) => ({ ...its, note: 'New.' }))
  expect(pageText(user.state()).note).toMatch(/^New\..*My old caption\.$/s)
})

test('a takeaway can be reworded, and an unfinished question is not asked', async () => {
  const user = await onPage(TAKEAWAY)
  await user.reword((its) => ({ ...its, title: 'In short', passages: ['It blocks.'] }))
  expect(user.column()).toContain('In short\nIt blocks.')
  await user.jump((await user.rows())[1])
  const { correct, ...unfinished } = QUESTION
  await user.reword((its) => ({ ...its, question: unfinished }))
  expect((await user.here()).remark).toBe('Unfinished question')
  expect(pageText(user.state()).question).toBeNull()
})

test('an own question takes the place of the library’s, in the same run', async () => {
  const asking = activeSteps(lesson).find(({ ask }) => ask)
  const user = await onPage(asking.id)
  const { inputs } = user.state()
  await user.reword((its) => ({ ...its, question: QUESTION }))
  await user.turn(-1)
  await user.jump((await user.rows()).find(({ page }) => page === asking.id))
  expect(user.state().inputs).toEqual(inputs)
  expect(pageText(user.state()).question.text).toBe(QUESTION.text)
})
