// @slow
// Nothing that a lecturer has made is lost, wherever its versions meet.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { lecturePart } from '../../../sharing/links/lecture.ts'
import { lecturer, startLink } from '../../../testing/page/lecturer.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { linkOf } from '../../store/links/link.ts'
import { openLectureFile } from './adding.ts'
import { recalledHistory, useEdits } from './edit-history.ts'
import {
  deleteLectureHere,
  editLecture,
  followStorage,
  openOwnLecture,
  undoOrRedo,
} from './editing.ts'
import { lectureText } from './lecture-file.ts'
import { PageList } from './page-list.tsx'
import { rewordRow } from './rewording.ts'
import { moveRow, skipRow } from './row-edits.ts'
import { keepLecture, storedLectures } from './stored-lecture.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
  vi.stubGlobal('sessionStorage', newStorage())
})
afterEach(() => vi.unstubAllGlobals())

const [COMMIT, REPLY] = ['two-phase-commit', 'lost-reply']
const byHand = { parameters: { ...libraryDocument(COMMIT).byHand.values, byHand: 'on' } }
const SANDBOX = startLink(COMMIT, {}, byHand)
const titles = () => storedLectures().map(({ title }) => title)
const skipsOf = ({ lessons }) => lessons[0].skips?.length ?? 0

async function author(...links: string[]) {
  const user = lecturer()
  await user.add(...links)
  await user.finish(editLecture(user.store, { title: 'Week 1', says: '' }))
  return user
}

const skip = async (user, place: number) => user.edit(skipRow((await user.rows())[place].key, true))

/** Opens the lecture of `state` in a new page. */
const OPEN = {
  async link(state) {
    const user = lecturer()
    await user.follow(linkOf(state))
    await user.finish(followStorage(user.store))
    return user
  },
  async file({ lecture }) {
    const user = lecturer()
    await user.finish(openLectureFile(user.store, { name: 'a.json', text: lectureText(lecture) }))
    return user
  },
}

const withNote = (state, note: string) => {
  const [part] = state.lecture.lessons
  const lessons = [{ words: [{ note, page: 'takeaway' }], ...part }]
  return { ...state, lecture: { ...state.lecture, lessons } }
}

test.each(['link', 'file'])('a %s with edits from elsewhere is kept once', async (source) => {
  const user = await author(startLink(REPLY))
  const [mine] = storedLectures()
  const theirs = withNote(user.state(), 'Written at home.')
  const first = await OPEN[source](theirs)
  expect(first.state().notice.sentence).toContain('Both are kept')
  expect(first.state().lecture.lessons).toEqual(theirs.lecture.lessons)
  await skip(first, 1)
  const second = await OPEN[source](theirs)
  expect(second.state().lecture.id).toBe(first.state().lecture.id)
  expect(titles()).toEqual(['Week 1', `Week 1 (from the ${source})`])
  expect(storedLectures()[0]).toEqual(mine)
})

test('replacing the stored version can be undone', async () => {
  const user = await author(startLink(REPLY))
  const [mine] = storedLectures()
  const theirs = withNote(user.state(), 'Written at home.')
  const { state, finish, store } = await OPEN.link(theirs)
  await finish(state().notice.action.run())
  expect(storedLectures()).toEqual([{ ...mine, lessons: theirs.lecture.lessons }])
  await finish(undoOrRedo(store, 'undo'))
  expect(storedLectures()).toEqual([mine])
})

test.each(['link', 'file'])('an earlier %s opens the latest version', async (source) => {
  const user = await author(startLink(REPLY))
  const earlier = withNote(user.state(), `Last week’s ${source}.`)
  keepLecture(earlier.lecture)
  keepLecture(user.state().lecture)
  await skip(user, 1)
  deleteLectureHere(user.store)
  await user.finish(user.state().notice.action.run())
  const { state, finish } = await OPEN[source](earlier)
  expect([titles(), skipsOf(state().lecture)]).toEqual([['Week 1'], 1])
  expect(state().notice.sentence).toContain('earlier version')
  await finish(state().notice.action.run())
  expect(storedLectures()[1].lessons).toEqual(earlier.lecture.lessons)
})

test('Back follows the storage silently, and no other link stores anything', async () => {
  const user = await author(startLink(REPLY))
  const earlier = user.state()
  await skip(user, 1)
  const before = storedLectures()
  const { lecture, notice } = (await OPEN.link(earlier)).state()
  expect([skipsOf(lecture), notice]).toEqual([1, null])
  const { id: _, ...forStudents } = withNote(earlier, 'Other.').lecture
  for (const other of [forStudents, { ...forStudents, id: 'unknown' }])
    expect((await OPEN.link({ ...earlier, lecture: other })).state().lecture).toEqual(other)
  expect(storedLectures()).toEqual(before)
})

test('with a full storage, the edits outlast a reload and overwrite no other tab’s', async () => {
  const user = await author(startLink(REPLY))
  const [tab, saved] = [sessionStorage, user.state()]
  const full = vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new Error('full')
  })
  await skip(user, 1)
  expect(tab.getItem('one-machine.lecture.unsaved')).toContain('skips')
  const reloaded = await OPEN.link(user.state())
  expect([titles(), skipsOf(reloaded.state().lecture)]).toEqual([['Week 1'], 1])
  full.mockRestore()
  vi.stubGlobal('sessionStorage', newStorage())
  expect(storedLectures().map(skipsOf)).toEqual([0])
  const other = keepLecture(withNote(saved, 'From the other tab.').lecture)
  vi.stubGlobal('sessionStorage', tab)
  await skip(reloaded, 2)
  expect(JSON.parse(localStorage.getItem('one-machine.lectures')).lectures).toMatchObject([
    { title: 'Week 1', lessons: [{ skips: { length: 2 } }] },
    { title: 'Week 1 (from another tab)', lessons: other.lessons },
  ])
})

test('Undo and Redo outlast a reload, and turn to the page of their edit', async () => {
  const user = await author(startLink(REPLY))
  const rows = await user.rows()
  const versions = [storedLectures()]
  await user.jump(rows[1])
  await user.edit(rewordRow(rows[1].key, (words) => ({ ...words, title: 'Mine' })))
  versions.push(storedLectures())
  await user.jump(rows[2])
  await skip(user, 2)
  versions.push(storedLectures())
  for (const [direction, version, row] of [
    ['undo', 1, 2],
    ['undo', 0, 1],
    ['redo', 1, 1],
    ['redo', 2, 2],
    ['redo', 2, 2],
    ['undo', 1, 2],
  ]) {
    useEdits.setState(recalledHistory(), true)
    await user.finish(undoOrRedo(user.store, direction))
    expect([storedLectures(), (await user.here()).key]).toEqual([versions[version], rows[row].key])
  }
  await skip(user, 3)
  expect(useEdits.getState().redo).toEqual([])
})

test.each(['their own', 'a shared'])('live work outlasts edits of %s lecture', async (whose) => {
  const user = lecturer()
  const lessons = [lecturePart('Replies', startLink(REPLY)), lecturePart('Sandbox', SANDBOX)]
  await user.finish(openOwnLecture(user.store, { title: 'Week 1', lessons }))
  const { id: _, ...shared } = user.state().lecture
  if (whose === 'a shared') await user.finish(user.state().openLecture(shared))
  const toSandbox = async (page) => page.jump((await page.rows()).find((row) => !row.page))
  await toSandbox(user)
  await user.fault('crash', 'P2')
  const { interventions } = user.state().inputs
  expect(interventions).toHaveLength(1)
  const rows = await user.rows()
  await user.jump(rows[1])
  await user.edit(rewordRow(rows[1].key, (words) => ({ ...words, title: 'Mine' })))
  await user.edit(moveRow(rows[1].key, -1))
  const reloaded = await OPEN.link(user.state())
  for (const page of [user, reloaded]) {
    await toSandbox(page)
    expect(page.state().inputs.interventions).toEqual(interventions)
    expect(page.state().lecture).toMatchObject(storedLectures().at(-1))
  }
  await toSandbox(user)
  expect(user.state().inputs.interventions).toEqual([])
})

test('no two lectures get the same name', async () => {
  for (const place of [1, 2]) {
    const user = lecturer()
    await user.follow(startLink(REPLY))
    await skip(user, place)
  }
  const { title } = libraryDocument(REPLY)
  const lessons = [lecturePart('A', startLink(COMMIT))]
  for (const _ of [1, 2])
    await OPEN.file({ lecture: { id: 'other', title: `${title} (copy)`, lessons } })
  expect(titles()).toEqual([`${title} (copy)`, `${title} (copy 2)`, `${title} (copy) (2)`])
})

test('the students’ outline marks a teacher’s question as it marks the library’s', async () => {
  const user = await author(startLink(COMMIT))
  const list = async () => {
    const rows = await user.rows()
    return user.text(PageList, { rows, here: rows[0] }).match(/Question/g).length
  }
  const [before, rows] = [await list(), await user.rows()]
  const question = {
    text: 'Who?',
    choices: [{ text: 'C' }, { text: 'P' }],
    correct: 0,
    because: '',
  }
  await user.edit(rewordRow(rows[0].key, (words) => ({ ...words, question })))
  const asking = rows.find(({ remark }) => remark === 'Question')
  await user.edit(rewordRow(asking.key, (words) => ({ ...words, title: 'Mine' })))
  expect(await list()).toBe(before + 1)
})
