// @slow
// The lectures that a teacher edited, and the challenges and exercises that they set, keep what they hold.
import { afterEach, describe, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { positionOfPage } from '../../sharing/links/lecture-pages.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { readLecture } from '../../ui/teaching/lecture/lecture-file.ts'
import { storedLectures } from '../../ui/teaching/lecture/stored-lecture.ts'
import { testPage } from '../page/page.ts'
import { storageWith } from '../page/storage.ts'
import { assignmentFacts, markFacts } from './assignment-facts.ts'
import { corpus } from './corpus.ts'
import { giveLecture, outlineOf } from './lecture-facts.ts'
import { pageAt } from './screen-facts.ts'
import { openFile } from './sections.ts'

afterEach(() => vi.unstubAllGlobals())

const openingOf = async (link) => (await readLink(link, libraryDocument)).opening

/** The step that has taken the place of a library's page, if that was merged into another. */
function pageToday({ scenario, page }) {
  const document = libraryDocument(scenario)
  return document.story[positionOfPage(document, page ?? undefined)]?.id ?? page
}

describe.for(corpus('outlines'))('the lecture “$title” of $release', (entry) => {
  const sources = {
    link: async () => (await openingOf(entry.link)).lecture,
    address: async () => (await openingOf(entry.address)).lecture,
    file: () => readLecture(entry.file).lecture,
    storage() {
      vi.stubGlobal('localStorage', storageWith(entry.localStorage))
      return storedLectures().find(({ title }) => title === entry.title)
    },
  }

  test.for(Object.keys(sources))('its %s has every row in its place', async (source) => {
    const recorded = entry.rows.map(({ part, ...row }) => ({ ...row, page: pageToday(row) }))
    const isRecorded = ({ scenario, page }) =>
      recorded.some((row) => row.scenario === scenario && row.page === page)
    // The library may have added pages since.
    const rows = (await outlineOf(await sources[source]())).filter(isRecorded)
    expect(rows).toMatchObject(recorded)
  })

  if (entry.ownPages)
    test('Next shows the teacher’s words, and passes the skipped pages', async () => {
      const { steps, ownPages } = await giveLecture(await pageAt(entry.link, testPage()))
      expect(ownPages).toMatchObject(entry.ownPages)
      for (const row of entry.rows.filter(({ isSkipped }) => isSkipped))
        expect(steps).not.toContain(`${row.scenario} ${row.page}`)
    })
})

describe.for(corpus('assignments'))('$name, set in $release', (entry) => {
  test('it opens whole, and so do its file and its draft', async () => {
    expect(assignmentFacts((await openingOf(entry.link)).document)).toMatchObject(entry.facts)
    if (entry.file)
      expect(assignmentFacts(openFile({ text: entry.file }))).toMatchObject(entry.facts)
    if (entry.draft)
      expect((await openingOf(entry.draft)).annotation.challenge.goal).toBe(entry.facts.goal)
  })

  test('its answers open, and get the same marks', async () => {
    for (const link of Object.values(entry.answers))
      expect(assignmentFacts((await openingOf(link)).document).goal).toBe(entry.facts.goal)
    expect(await markFacts(entry.link, entry.list)).toEqual(entry.marks)
  })
})
