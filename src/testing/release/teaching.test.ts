// @slow
// A teacher's lessons, drafts and lectures open as they did in the release that made them.
import { afterEach, describe, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { readLecture } from '../../ui/teaching/lecture/lecture-file.ts'
import { testPage } from '../page/page.ts'
import { storageWith } from '../page/storage.ts'
import { corpus, findMissing } from './corpus.ts'
import { pageAt, stateAt } from './screen-facts.ts'
import { lecturePart, teachersPages, toNextPart } from './teaching-facts.ts'

// The lectures are read when their module loads, and again when another tab has changed them.
const listeners = new Map()
vi.stubGlobal('addEventListener', (type, listener) => listeners.set(type, listener))
const { useLecture } = await import('../../ui/teaching/lecture/stored-lecture.ts')
vi.unstubAllGlobals()
afterEach(() => vi.unstubAllGlobals())

describe.for(corpus('annotations'))('$name, annotated in $release', (entry) => {
  async function expectPages(page) {
    const pages = await teachersPages(page)
    expect(pages).toHaveLength(entry.pages.length)
    const isRevised = libraryDocument(entry.scenario).revision > entry.revision
    for (const [i, { facts, drawn }] of entry.pages.entries()) {
      // An answer rests where its run ends, which a correction may move.
      const { time, ...timeless } = facts
      expect(pages[i].facts).toMatchObject(isRevised && facts.isAnswer ? timeless : facts)
      expect(findMissing(drawn, pages[i].drawn), facts.caption).toEqual([])
    }
  }

  test('the lesson shows every page', async () => {
    await expectPages(await pageAt(entry.lesson, testPage()))
  })

  test('the draft has every field, and opens as the same lesson', async () => {
    const page = await pageAt(entry.draft, testPage())
    expect(page.state().annotation).toMatchObject(entry.annotation)
    await expectPages(page)
  })
})

describe.for(corpus('lectures'))('the lecture of $release', (entry) => {
  async function expectParts(lecture) {
    const parts = []
    for (const index of lecture.lessons.keys()) {
      const { state, act } = testPage(libraryDocument, { plays: false })
      await state().openLecture({ ...lecture, index })
      await act(() => {})
      parts.push(lecturePart(state()))
    }
    expect(parts).toMatchObject(entry.parts.map(({ facts }) => facts))
  }

  test('the link of each part opens that part', async () => {
    for (const { link, facts } of entry.parts)
      expect(lecturePart(await stateAt(link)), link).toMatchObject(facts)
  })

  test('Next leads from its first part to its second', async () => {
    const page = await pageAt(entry.parts[0].link, testPage())
    await toNextPart(page)
    expect(lecturePart(page.state())).toMatchObject(entry.parts[1].facts)
  })

  test('its file opens every part', async () => {
    await expectParts(readLecture(entry.file).lecture)
  })

  test('it is read from the storage beside the other lectures, and opens every part', async () => {
    vi.stubGlobal('localStorage', storageWith(entry.localStorage))
    listeners.get('storage')({ key: 'lectures' })
    const { entries: lectures, contents } = useLecture.getState()
    expect(lectures.map(({ title }) => title)).toEqual(entry.titles)
    await expectParts(contents)
  })
})
