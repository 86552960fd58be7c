// @slow
// Students get nothing that is private, and the same pages as their teacher sees.
import * as fc from 'fast-check'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import {
  marksIn,
  NOTES,
  OWN_STEPS,
  PRIVATE_LECTURE,
} from '../../../testing/fixtures/private-lecture.ts'
import { FakeBrowser } from '../../../testing/page/fake-browser.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { Home } from '../../site/chrome/home.tsx'
import { Address } from '../../store/links/address.ts'
import { entryLinksOf } from '../../store/links/entry-links.ts'
import { linkOf } from '../../store/links/link.ts'
import { pageText } from '../../store/story/page-text.ts'
import { openLectureFile } from '../lecture/adding.ts'
import { lectureText } from '../lecture/lecture-file.ts'
import { partOfRun, readRows, runsOfRows, shownRows } from '../lecture/outline.ts'
import { runOfRow } from '../lecture/own-steps.ts'
import { PageList } from '../lecture/page-list.tsx'
import { storedLectures } from '../lecture/stored-lecture.ts'
import { FILES } from './files.ts'
import { addressOfPage } from './page-link.ts'
import { linkContents, sharedLink } from './share-dialog.tsx'
import { forStudents, studentsLecture } from './students-work.ts'

const PLAIN = { hasNotes: false }
const NOTED = { hasNotes: true }

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

async function teacherAt(index: number, page?: string) {
  const user = lecturer()
  await user.finish(user.state().openLecture({ ...PRIVATE_LECTURE, index }, page && { page }))
  return user
}

test('on every page, each link holds no marked word, and with the tick only the notes', async () => {
  const [teacher, student] = [await teacherAt(1), lecturer()]
  const all = await teacher.rows()
  const rows = all.slice(0, all.findIndex(({ index }) => index === 5) + 1)
  expect(rows.filter(({ isSkipped }) => isSkipped)).toHaveLength(6)
  expect(all.map(({ problem }) => problem).join('')).toBe('')
  for (const row of rows) {
    await teacher.jump(row)
    const state = teacher.state()
    expect(marksIn(linkOf(state))).toHaveLength(18)
    const link = sharedLink(state, false, PLAIN)
    expect(entryLinksOf(state)).toEqual({ address: link, teachersLink: linkOf(state) })
    const file = row.isSkipped ? '' : await (await FILES.json(state)).text()
    const outputs = [link, sharedLink(state, true, PLAIN), addressOfPage('', state, PLAIN), file]
    expect(outputs.map(marksIn), row.title).toEqual([[], [], [], []])
    expect(marksIn(sharedLink(state, false, NOTED))).toEqual(NOTES)

    await student.follow(link)
    expect(entryLinksOf(student.state()).teachersLink).toBeUndefined()
    const isRedirected = linkContents(state, false, false).includes('Students do not get')
    expect(isRedirected, row.title).toBe(row.isSkipped)
    expect((await student.here()).title).toBe(row.isSkipped ? 'My heading' : row.title)
    if (row.isSkipped) continue
    expect(pageText(student.state()).caption).toBe(pageText(state).caption)
    expect(student.state().run.summary.fingerprint).toBe(state.run.summary.fingerprint)
  }
})

test('a field that nobody has declared public is left out, wherever it is', () => {
  const marked = (value) => ({ ...value, later: 'SECRETlater' })
  const question = marked(OWN_STEPS.steps[0].question)
  const annotation = marked({
    ...OWN_STEPS,
    steps: OWN_STEPS.steps.map((step) => marked({ ...step, question })),
    runs: OWN_STEPS.runs.map(marked),
  })
  const link = marked(decodeLink(startLink('two-phase-commit')).state)
  const lessons = PRIVATE_LECTURE.lessons.map((part) =>
    marked({ ...part, ...(part.words && { words: part.words.map(marked) }) }),
  )
  const lecture = marked({ ...PRIVATE_LECTURE, lessons, index: 1 })
  const ownScenario = marked({ title: '', instructions: '' })
  const copies = [{ annotation }, { lecture }, { ownScenario }].map((more) =>
    forStudents({ ...link, ...more }, NOTED),
  )
  expect(copies.map((each) => each.annotation ?? each.lecture ?? each.ownScenario)).toMatchObject([
    { title: OWN_STEPS.title },
    { title: PRIVATE_LECTURE.title },
    { title: '' },
  ])
  expect(JSON.stringify([copies, studentsLecture(lecture, NOTED)])).not.toContain('SECRETlater')
})

test('the students’ file opens for reading, lists no skipped page, and stores nothing', async () => {
  const text = lectureText(studentsLecture(PRIVATE_LECTURE, PLAIN), true)
  expect(marksIn(text)).toEqual([])
  const student = lecturer()
  await student.finish(openLectureFile(student.store, { name: 'week-7.json', text }))
  expect(pageText(student.state()).title).toBe('My heading')
  expect([student.state().lecture.id, storedLectures()]).toEqual([undefined, []])
  const rows = await student.rows()
  expect(rows.filter(({ isSkipped }) => isSkipped).length).toBeGreaterThan(1)
  expect(student.text(PageList, { rows, here: rows[0] })).not.toContain('Skipped')
  expect(pageText(student.state()).note).toBe(pageText({ ...student.state(), lecture: null }).note)
})

test('however own steps are skipped and ordered, students get the shown ones with their runs, and no other', async () => {
  const annotation = { ...OWN_STEPS, takeawayStep: 0 }
  const link = startLink('two-phase-commit', { annotation })
  const all = await readRows({ lessons: [lecturePart('Mine', link)] })
  const factsOf = (rows) =>
    shownRows(rows).map((row) => [row.title, row.step?.text, row.step && runOfRow(row)])
  const choices = fc.tuple(
    fc.shuffledSubarray(all, { minLength: all.length }),
    fc.subarray(all, { maxLength: all.length - 1 }),
  )
  const property = fc.property(choices, async ([order, skipped]) => {
    const rows = order.map((row) => ({ ...row, isSkipped: skipped.includes(row) }))
    const lecture = { title: '', lessons: runsOfRows(rows).map(partOfRun) }
    const students = studentsLecture(lecture, PLAIN)
    expect(factsOf(await readRows(students))).toEqual(factsOf(rows))
    const marks = marksIn(lectureText(students))
    const shows = (i) => !skipped.includes(all[i])
    expect(
      ['SECRETheading', 'SECRETbetween', 'SECRETtakeaway', 'SECRETrun'].map((word) =>
        marks.includes(word),
      ),
      // The takeaway borrows the picture of the first step.
    ).toEqual([shows(0), shows(2), shows(4), shows(0) || shows(4)])
  })
  await fc.assert(property, { numRuns: 60, seed: 1 })
})

async function tabOfTeacher(prepare = () => undefined) {
  const user = await teacherAt(2, 'step-2')
  // A write that is still scheduled must end with the test.
  vi.useFakeTimers({ shouldAdvanceTime: true, toFake: ['setTimeout', 'clearTimeout'] })
  const browser = new FakeBrowser(vi.stubGlobal)
  location.hash = linkOf(user.state())
  await user.act((s) => s.gallery())
  await user.act(() => new Address(user.store, libraryDocument).start())
  expect(marksIn(location.hash)).toEqual([])
  prepare()
  const turn = async () => {
    browser.send('keydown')
    await user.turn(1)
    await vi.waitFor(() => expect(history.state.own).toBe(true), 5000)
  }
  return { ...user, browser, turn }
}

test('the address has the students’ copy, and a reload or Back restores the teacher’s', async () => {
  const tab = await tabOfTeacher()
  await tab.turn()
  await tab.turn()
  expect(tab.browser.written.length).toBeGreaterThan(1)
  expect(marksIn(tab.browser.written.join(' '))).toEqual([])
  await tab.act(() => tab.browser.go(-1))
  expect(pageText(tab.state()).title).toBe('After the crash')
  expect(tab.state().lecture).toEqual({ ...PRIVATE_LECTURE, index: 2 })

  tab.browser.send('pagehide')
  const reloaded = lecturer()
  await reloaded.act(() => new Address(reloaded.store, libraryDocument).start())
  expect(reloaded.state().lecture).toEqual({ ...PRIVATE_LECTURE, index: 2 })
  expect(marksIn(location.hash)).toEqual([])
  expect(storedLectures()).toEqual([])
})

test('a history that refuses the teacher’s copy leaves it in the address, and the page says so', async () => {
  const tab = await tabOfTeacher(() => {
    for (const name of ['pushState', 'replaceState']) {
      const write = history[name]
      history[name] = (entry, ...rest) => {
        if (entry.teachersLink) throw new Error('The state is too large.')
        write(entry, ...rest)
      }
    }
  })
  await tab.turn()
  expect(decodeLink(location.hash).state.lecture.lessons).toEqual(PRIVATE_LECTURE.lessons)
  expect(tab.state().notice.sentence).toContain('the address bar holds it')
})

test('the way back from another screen can be copied without giving anything away', async () => {
  const teacher = await teacherAt(2, 'step-2')
  vi.stubGlobal('location', { pathname: '/' })
  await teacher.act((s) => s.openMarking(''))
  expect(teacher.markup(Home)).toContain('href="#s=')
  expect(marksIn(teacher.markup(Home))).toEqual([])
  expect(marksIn(teacher.state().origin.link)).toContain('SECRETexplanation')
})

test('a teacher’s copy that is edited in another browser keeps its id and its title', async () => {
  const teacher = await teacherAt(1)
  await teacher.edit((rows) => rows)
  expect(storedLectures()).toMatchObject([{ id: 'private', title: 'Week 7' }])
})
