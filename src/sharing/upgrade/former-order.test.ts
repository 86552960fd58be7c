// @slow
import { expect, test } from 'vitest'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { TAKEAWAY } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { testPage } from '../../testing/page/page.ts'
import { giveLecture } from '../../testing/release/lecture-facts.ts'
import { pageAt } from '../../testing/release/screen-facts.ts'
import { pageText } from '../../ui/store/story/page-text.ts'
import { lectureText, readLecture } from '../../ui/teaching/lecture/lecture-file.ts'
import { partOfRun, readRows, runsOfRows, shownRows } from '../../ui/teaching/lecture/outline.ts'
import { lecturePart, PARTS_MAX } from '../links/lecture.ts'
import { encodeLink } from '../links/link.ts'
import { USUAL_VIEW } from '../links/state.ts'
import { REORDERED, withCurrentOrder } from './former-order.ts'

const system = libraryDocument('whole-system')
const linkWith = (more = {}, parameters = {}) =>
  encodeLink({
    inputs: { ...defaultInputs(system), parameters },
    cursor: { time: 0, ordinal: -1 },
    selection: null,
    view: USUAL_VIEW,
    ...more,
  })
const WHOLE = lecturePart(system.title, linkWith())
const WORDS = { page: 'write', title: 'My heading' }
const EDITED = { ...WHOLE, skips: ['read', 'behind'], words: [WORDS] }
const lectureOf = (...lessons) => ({ title: 'Week 1', lessons })
const reread = (lecture) => readLecture(lectureText(lecture)).lecture
const pagesOf = async (lecture) => shownRows(await readRows(lecture)).map(({ page }) => page)

test('the table has the order of the library', () => {
  expect([...system.story.map(({ id }) => id), TAKEAWAY]).toEqual(REORDERED)
})

test('an edited lesson keeps its pages, order, skips and words', async () => {
  const rows = await readRows(reread(lectureOf(EDITED)))
  const shown = shownRows(rows).map(({ page }) => page)
  expect(shown.slice(0, 6)).toEqual(['start', 'write', 'group', 'make', 'crash', 'caught-up'])
  const skipped = rows.filter(({ isSkipped }) => isSkipped)
  expect(skipped.map(({ page }) => page)).toEqual(['save', 'read', 'behind'])
  expect(rows.flatMap(({ page, words }) => words.map((each) => [page, each]))).toEqual([
    ['write', WORDS],
  ])
})

test('a lesson that nobody has edited follows the library', () => {
  expect(withCurrentOrder(lectureOf(WHOLE))).toEqual(lectureOf(WHOLE))
})

test('a lecture is upgraded only once, and one that is edited today not at all', async () => {
  const once = reread(lectureOf(EDITED))
  expect(reread(once)).toEqual(once)
  const [first, ...others] = await readRows(lectureOf(WHOLE))
  const edited = lectureOf(...runsOfRows([...others, first]).map(partOfRun))
  expect(await pagesOf(reread(edited))).toEqual([...REORDERED.slice(1), 'save'])
})

test('a full lecture can be stored again after its upgrade', () => {
  const once = reread(lectureOf(EDITED, ...Array(PARTS_MAX - 1).fill(WHOLE)))
  expect(reread(once).lessons.length).toBeGreaterThan(PARTS_MAX)
})

test('a link to a page of the lecture opens it in its part', async () => {
  const lecture = { ...lectureOf(EDITED), index: 0 }
  const { state } = await pageAt(linkWith({ lecture, page: { step: 'write' } }), testPage())
  expect(pageText(state()).title).toBe(WORDS.title)
})

test.for([
  [{}, ['start', 'write', 'read', 'group', 'make']],
  [{ workstations: 1 }, ['start', 'write', 'group', 'make']],
])('with %j, Next goes through the former order', async ([parameters, pages]) => {
  const part = { ...lecturePart(system.title, linkWith({}, parameters)), before: 'crash' }
  const lecture = { ...lectureOf(part, { ...part, from: TAKEAWAY, before: undefined }), index: 0 }
  const link = linkWith({ lecture, page: { step: 'start' }, main: { parameters, seed: 1 } })
  const { steps } = await giveLecture(await pageAt(link, testPage()))
  expect(steps).toEqual(pages.map((page) => `whole-system ${page}`))
})
