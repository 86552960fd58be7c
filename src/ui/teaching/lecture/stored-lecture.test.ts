// @slow
import { afterEach, expect, test, vi } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../../sharing/links/state.ts'
import { corpus } from '../../../testing/release/corpus.ts'
import { lectureOfLinks } from './adding.ts'
import { lectureText, readLecture } from './lecture-file.ts'
import { pastedLinks } from './pasted-links.ts'
import { deleteLecture, keepLecture, storedLectures } from './stored-lecture.ts'

afterEach(() => vi.unstubAllGlobals())

function stubStorage(items) {
  const setItem = (key, value) => Object.assign(items, { [key]: value })
  vi.stubGlobal('localStorage', { getItem: (key) => items[key] ?? null, setItem })
}

const released = corpus('work').find(({ lecture }) => lecture.lessons.length > 0)
const document = libraryDocument('two-phase-commit')
const cursor = { time: 5e6, ordinal: -1 }
const place = { inputs: defaultInputs(document), cursor, selection: null, view: USUAL_VIEW }
const link = encodeLink(place)

test('the single lecture of a release is taken over once, and stays deleted', () => {
  const items = { ...released.localStorage }
  stubStorage(items)
  const added = keepLecture({ title: 'Week 2', lessons: [] })
  expect(storedLectures()).toEqual([released.lecture, added])
  deleteLecture(keepLecture(released.lecture).id)
  expect(storedLectures()).toMatchObject([{ title: 'Week 2' }])
  expect(items).toMatchObject(released.localStorage)
})

test('an entry that cannot be read is kept', () => {
  const items = { 'one-machine.lectures': '{"lectures":[{"newer":1}]}' }
  stubStorage(items)
  keepLecture({ id: 'a', title: 'Mine', lessons: [] })
  expect(JSON.parse(items['one-machine.lectures']).lectures).toEqual([
    { id: 'a', title: 'Mine', lessons: [] },
    { newer: 1 },
  ])
})

test('a lesson is added from its start, a run with faults at its instant, and a challenge by its goal', async () => {
  const inputs = { ...place.inputs, interventions: [{ time: 1e6, action: 'crash', target: 'C' }] }
  const [{ id: challenge }] = document.challenges
  const { lessons } = await lectureOfLinks([
    link,
    encodeLink({ ...place, inputs }),
    encodeLink({ ...place, inputs, challenge }),
  ])
  const added = lessons.map(({ title, link }) => {
    const { state } = decodeLink(link.join(''))
    return [title.startsWith('Challenge: '), state.cursor.time, state.inputs.interventions.length]
  })
  expect(added).toEqual([
    [false, 0, 0],
    [false, 5e6, 1],
    [true, 0, 0],
  ])
})

test('a lecture survives its file, and other files are refused with a reason', () => {
  const text = lectureText(released.lecture)
  expect(readLecture(text).lecture).toEqual(released.lecture)
  expect(readLecture(text.slice(0, -9)).sentence).toMatch(/incomplete/)
  expect(readLecture('{"title":"A scenario"}').sentence).toMatch(/not a lecture/)
})

test('wrapped links are joined, and other lines are reported', () => {
  const wrapped = `${link.slice(0, 12)}\n${link.slice(12)}`
  expect(pastedLinks(`Week 1\n${wrapped}\n\nnot a link\n${link}`)).toEqual({
    links: [wrapped, link],
    others: ['Week 1', 'not a link'],
  })
})
