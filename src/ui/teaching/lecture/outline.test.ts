// @slow
// Whatever a lecturer has edited, everything that reads the lecture must give the same pages.
import * as fc from 'fast-check'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { lecturePart, PARTS_MAX } from '../../../sharing/links/lecture.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { sweepSize } from '../../../testing/harness/sweep-size.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { progressLabel } from '../../lesson/story/step.tsx'
import { entryLinksOf } from '../../store/links/entry-links.ts'
import { linkOf } from '../../store/links/link.ts'
import { isOnPage } from '../../store/modes/mode.ts'
import { pageText } from '../../store/story/page-text.ts'
import { lessonSlides } from '../share/deck/lesson-slides.ts'
import { handoutSteps } from '../share/handout-steps.ts'
import { linkToStart } from '../share/lecture-link.ts'
import { addAllPages, addWhatIsOnScreen, openLectureFile } from './adding.ts'
import { useEdits } from './edit-history.ts'
import { followStorage, openOwnLecture, undoOrRedo } from './editing.ts'
import { lectureText } from './lecture-file.ts'
import { groupsOf, readRows, shownRows } from './outline.ts'
import { pageOnScreen } from './outline-here.ts'
import { changeStep } from './own-steps.ts'
import { moveGroup, moveRow, removeRow, skipRow } from './row-edits.ts'
import { keepLecture, storedLectures } from './stored-lecture.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
})
afterAll(() => vi.unstubAllGlobals())

const [COMMIT, REPLY] = ['two-phase-commit', 'lost-reply']
const CRASH = { time: 60_000_000, action: 'crash', target: 'P2' }
const EXPERIMENT = startLink(COMMIT, {}, { interventions: [CRASH] })
const SANDBOX = startLink(
  COMMIT,
  {},
  { parameters: { ...libraryDocument(COMMIT).byHand.values, byHand: 'on' } },
)

// Its steps are in one run and in the order of time, which the store treats differently from the library's.
const ANNOTATED = startLink('slow-or-dead', {
  annotation: {
    title: 'Mine',
    steps: [1, 2, 3, 4].map((ms) => ({ time: ms * 1e6, title: `At ${ms} ms`, text: 'Look.' })),
    takeaway: 'The end.',
    run: { switches: {}, seed: 1, interventions: [] },
  },
})

/** The id of an own step changes with its place, so its heading names it. */
const pageName = ({ document, annotation }, page) =>
  `${document.id} ${(annotation && document.story.find(({ id }) => id === page)?.title) || page}`
const nameOf = ({ opening, page }) => pageName(opening, page)
const pagesOf = (rows) => shownRows(rows).map(nameOf)
const onScreen = (state) => pageName(state, isOnPage(state) ? pageOnScreen(state) : null)

/** The pages on which the presses stop, until they lead no further. A page may take several, as a question does. */
async function pagesReached(user, direction) {
  const placeOf = (state) => `${state.lecture.index} ${isOnPage(state) && pageOnScreen(state)}`
  const seen = [{ name: onScreen(user.state()), part: placeOf(user.state()) }]
  for (let idle = 0; idle < 12; idle++) {
    await user.turn(direction)
    const [name, part] = [onScreen(user.state()), placeOf(user.state())]
    if (name === seen.at(-1).name && part === seen.at(-1).part) continue
    seen.push({ name, part })
    idle = 0
  }
  // An annotated lesson opens before its first step.
  return seen.flatMap(({ name }) => (name.endsWith('undefined') ? [] : name))
}

const EDITS = {
  skip: (user, row) => user.edit(skipRow(row.key, !row.isSkipped)),
  up: (user, row) => user.edit(moveRow(row.key, -1)),
  down: (user, row) => user.edit(moveRow(row.key, 1)),
  lessonDown: (user, row) => user.edit(moveGroup(row.key, 1)),
  remove: (user, row) => user.edit(removeRow(row.key)),
  repeat: (user) => user.finish(addWhatIsOnScreen(user.store)),
  retitle: (user, { key, step, title }) =>
    user.edit(changeStep(key, { ...step, title: `${title.slice(0, 70)}!` })),
  undo: (user) => user.finish(undoOrRedo(user.store, 'undo')),
}

/** What an edit must do to a plain list of pages. Null if the test only compares the readers of its result. */
function expectedAfter(edit, rows, at, shown) {
  const [list, { step, part }] = [listOf(rows), rows[at]]
  if (edit === 'retitle') return step ? list.with(at, [shown, list[at][1]]) : list
  // An experiment is added as an own step.
  if (edit === 'repeat' && part.title.startsWith('Experiment'))
    return list.toSpliced(at + 1, 0, [shown, false])
  const swapped = (to) => (list[to] ? list.with(at, list[to]).with(to, list[at]) : list)
  if (edit === 'skip') return list.with(at, [list[at][0], !list[at][1]])
  if (edit === 'remove') return list.toSpliced(at, 1)
  if (edit === 'repeat') return list.toSpliced(at + 1, 0, [list[at][0], false])
  return { up: swapped(at - 1), down: swapped(at + 1) }[edit] ?? null
}

const listOf = (rows) => rows.map((row) => [nameOf(row), row.isSkipped])
const randomEdits = fc.array(
  fc.tuple(fc.constantFrom(...Object.keys(EDITS), 'skip', 'up', 'down'), fc.nat(999)),
  { minLength: 16, maxLength: 24 },
)

test.each(
  (await fc.sample(randomEdits, { seed: 7, numRuns: sweepSize({ tiers: 2, full: 30 }) })).map(
    (each) => [each],
  ),
)(
  'after random edits %#, the outline, Next, Back, the deck, the handout, the link and the file agree',
  async (edits) => {
    const user = lecturer()
    await user.add(startLink(REPLY), SANDBOX, startLink(COMMIT), ANNOTATED, EXPERIMENT)
    await user.jump((await user.rows()).at(-1))
    await user.finish(addAllPages(user.store))
    expect((await user.rows()).filter(({ step }) => step).length).toBeGreaterThan(5)
    const versions = [listOf(await user.rows())]
    for (const [edit, place] of edits) {
      const rows = await user.rows()
      const [at, before] = [place % rows.length, user.state().lecture.lessons]
      await user.jump(rows[at])
      expect(onScreen(user.state())).toBe(nameOf(rows[at]))
      await EDITS[edit](user, rows[at])
      const list = listOf(await user.rows())
      if (edit === 'undo' && versions.length > 1) versions.pop()
      else if (edit !== 'undo' && user.state().lecture.lessons !== before) versions.push(list)
      const expected = expectedAfter(edit, rows, at, onScreen(user.state()))
      expect(list, edit).toEqual(expected ?? versions.at(-1))
      expect(nameOf(await user.here()), edit).toBe(onScreen(user.state()))
    }
    // Every lecture must have a skipped page, and the edits may have included all again.
    const edited = await user.rows()
    if (edited.every((row) => !row.isSkipped)) await EDITS.skip(user, edited[1])
    const [{ lecture }, rows] = [user.state(), await user.rows()]
    const pages = pagesOf(rows)
    expect(lecture.lessons.length).toBeGreaterThan(5)
    expect(pages.length).toBeLessThan(rows.length)

    const student = lecturer()
    await student.follow(linkToStart(lecture))
    expect(await pagesReached(student, 1)).toEqual(pages)
    // After a reload, nothing remembers the way there.
    const reloaded = lecturer()
    await reloaded.follow(linkOf(student.state()))
    expect(await pagesReached(reloaded, -1)).toEqual(pages.toReversed())

    const walked = await user.walk()
    const inDeck = walked.flatMap(({ lesson, part }) => {
      const slides = lesson && lessonSlides(lesson, '').filter(({ isTitle }) => !isTitle)
      return (slides ?? [part]).flatMap(({ title }) =>
        title.startsWith('The answer') ? [] : title,
      )
    })
    expect(inDeck).toEqual(shownRows(rows).map(({ title }) => title))
    const onPaper = walked.flatMap(({ lesson }) => (lesson ? handoutSteps(lesson, true) : []))
    expect(onPaper.map(({ state }) => onScreen(state))).toEqual(
      pages.filter((name) => !name.endsWith(TAKEAWAY) && !name.endsWith('null')),
    )

    localStorage.setItem('one-machine.lectures', '{}')
    const colleague = lecturer()
    await colleague.finish(
      openLectureFile(colleague.store, { name: 'a', text: lectureText(lecture) }),
    )
    expect(listOf(await colleague.rows())).toEqual(listOf(rows))
    expect(storedLectures()).toHaveLength(1)
  },
  120_000,
)

test('the first edit of a library lesson makes a copy, and a moved page does not show that it divides the lesson', async () => {
  const user = lecturer()
  await user.follow(startLink(COMMIT))
  const rows = await user.rows()
  await user.jump(rows[2])
  expect(storedLectures()).toEqual([])
  const { run } = user.state()
  await user.edit(moveRow(rows[2].key, -1))
  expect(user.state().notice.sentence).toContain('your own copy')
  expect(user.state().run).toBe(run)
  expect(storedLectures()).toMatchObject([
    { title: 'Two-phase commit (copy)', lessons: { length: 4 } },
  ])
  expect(groupsOf(await user.rows())).toHaveLength(1)
  expect(progressLabel(user.state())).toBe(`Step 2 of ${rows.length - 1}`)
  await user.edit(moveRow(rows[2].key, 1))
  expect(user.state().lecture.lessons).toEqual([
    { title: 'Two-phase commit', link: [expect.any(String)] },
  ])
})

test('a shared link stores nothing, and its first edit leaves the author’s lecture alone', async () => {
  const [author, student] = [lecturer(), lecturer()]
  await author.add(startLink(REPLY))
  const before = storedLectures()
  await student.follow(entryLinksOf(author.state()).address)
  await student.turn(1)
  expect(storedLectures()).toEqual(before)
  await student.edit(skipRow((await student.here()).key, true))
  expect(storedLectures()).toMatchObject([before[0], { lessons: [{ skips: { length: 1 } }] }])
})

test('two tabs lose no edit, and one that presents keeps its version until it stops', async () => {
  const [one, other] = [lecturer(), lecturer()]
  await one.add(startLink(REPLY))
  await other.follow(linkOf(one.state()))
  const rows = await one.rows()
  await one.edit(skipRow(rows[1].key, true))
  // Each tab has its own list of edits.
  const edits = useEdits.getState()
  await other.edit(skipRow(rows[2].key, true))
  useEdits.setState(edits)
  await one.finish(undoOrRedo(one.store, 'undo'))
  await one.act((s) => s.present(true))
  await one.finish(followStorage(one.store))
  expect(one.state().lecture.lessons[0].skips).toEqual([rows[1].page])
  await one.act((s) => s.present(false))
  await one.finish(followStorage(one.store))
  expect(one.state().lecture.lessons[0].skips).toEqual([rows[1].page, rows[2].page])
})

test('a full storage is reported, the edits hold in the tab, and they are stored once there is room', async () => {
  const user = lecturer()
  await user.add(startLink(REPLY))
  const rows = await user.rows()
  const refusing = vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new Error('full')
  })
  await user.edit(skipRow(rows[1].key, true))
  await user.edit(skipRow(rows[2].key, true))
  expect(user.state().notice.sentence).toContain('storage is full')
  refusing.mockRestore()
  await user.edit(skipRow(rows[3].key, true))
  const [{ lessons }] = JSON.parse(localStorage.getItem('one-machine.lectures')).lectures
  expect(lessons[0].skips).toEqual(rows.slice(1, 4).map(({ page }) => page))
})

test('an unknown step and a damaged link are named, and cost no other page', async () => {
  const user = lecturer()
  const whole = lecturePart('Replies', startLink(REPLY))
  const lessons = [
    lecturePart('Broken', startLink(COMMIT).slice(0, -3)),
    { ...whole, from: 'gone', skips: ['never'] },
  ]
  await user.finish(openOwnLecture(user.store, { title: '', lessons }))
  expect(user.state().notice.sentence).toContain('“Replies” has no step “gone” or “never”')
  const [broken, ...rows] = await user.rows()
  expect(broken.problem).toContain('incomplete')
  expect(pagesOf(rows)).toEqual(pagesOf(await readRows({ lessons: [whole] })))
  await user.edit(skipRow(rows[1].key, true))
  expect(user.state().lecture.lessons[0]).toEqual(lessons[0])
  await user.turn(-1)
  expect(user.state().notice.sentence).toMatch(/^“Broken” in this lecture: .*incomplete/)
})

test('a file that differs from the stored lecture is kept beside it, until the user replaces that', async () => {
  const user = lecturer()
  const mine = keepLecture({ title: 'Week 1', lessons: [lecturePart('A', startLink(REPLY))] })
  const theirs = { ...mine, lessons: [lecturePart('B', startLink(COMMIT))] }
  await user.finish(openLectureFile(user.store, { name: 'a.json', text: lectureText(theirs) }))
  expect(storedLectures()).toMatchObject([mine, { lessons: theirs.lessons }])
  await user.finish(user.state().notice.action.run())
  expect(storedLectures()).toEqual([theirs])
})

test('a lecture of sixty parts simulates only the one on screen, and refuses another', async () => {
  const user = lecturer()
  const start = vi.spyOn(user.state().runs, 'start')
  await user.add(
    ...Array.from({ length: PARTS_MAX }, (_, i) => startLink(i === 0 ? REPLY : COMMIT)),
  )
  expect(groupsOf(await user.rows())).toHaveLength(PARTS_MAX)
  expect(start.mock.calls.map(([{ scenario }]) => scenario)).toEqual([REPLY])
  expect(await user.add(startLink(REPLY))).toContain(`at most ${PARTS_MAX} parts`)
  await user.finish(openOwnLecture(user.store, user.state().lecture))
  expect(decodeLink(linkToStart(user.state().lecture)).ok).toBe(true)
})

test('a deck without the answers keeps its questions, and has no answer and no note', async () => {
  const user = lecturer()
  await user.add(startLink(COMMIT))
  const [{ lesson }] = await user.walk(false)
  const slides = lessonSlides(lesson, '', false)
  const asked = lesson.steps.map(({ state }) => pageText(state)).filter(({ question }) => question)
  expect(asked.length).toBeGreaterThan(0)
  expect(slides.at(-1).title).toBe(asked.at(-1).title)
  expect(slides.filter(({ title, notes }) => title.startsWith('The answer') || notes[0])).toEqual(
    [],
  )
})
