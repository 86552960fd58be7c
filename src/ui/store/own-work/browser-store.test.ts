// @slow
// A lecture, a scenario and a challenge each outlast a full storage, a damaged one and a second tab.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { reloaded, storedVersions, visit } from '../../../testing/page/author-walk.ts'
import { startLink } from '../../../testing/page/lecturer.ts'
import { beginScenario } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser, teacherTab } from '../../../testing/page/teacher-walk.ts'
import { reword } from '../../authoring/own-scenario/keeping.ts'
import { ScenarioList } from '../../authoring/own-scenario/scenario-list.tsx'
import { SCENARIOS } from '../../authoring/own-scenario/stored-scenarios.ts'
import { openFile } from '../../site/loading/open-file.ts'
import { recogniseOwnWork } from '../../site/loading/recognise-own-work.ts'
import { newChallenge } from '../../teaching/annotate/new-challenge.ts'
import { OwnChallenges } from '../../teaching/annotate/own-challenges.tsx'
import { CHALLENGES, editChallenge } from '../../teaching/annotate/stored-challenges.ts'
import { editLecture } from '../../teaching/lecture/editing.ts'
import { lectureText } from '../../teaching/lecture/lecture-file.ts'
import { OwnLectures } from '../../teaching/lecture/own-lectures.tsx'
import { rewordRow } from '../../teaching/lecture/rewording.ts'
import { LECTURES } from '../../teaching/lecture/stored-lecture.ts'
import { FILES } from '../../teaching/share/files.ts'
import { entryLinksOf } from '../links/entry-links.ts'
import { readLink } from '../links/link.ts'
import { draftChallenge } from '../story/annotating.ts'

beforeEach(() => {
  emptyBrowser(vi.stubGlobal)
  vi.stubGlobal('navigator', { storage: { persist: async () => false } })
})
afterEach(() => vi.unstubAllGlobals())

const savedFile = async (state) => (await FILES.json(state)).text()

const KINDS = {
  lecture: {
    work: LECTURES,
    List: OwnLectures,
    async begin({ add, rows, edit }) {
      await add(startLink('lost-reply'))
      await edit(rewordRow((await rows())[0].key, (words) => ({ ...words, note: 'Private.' })))
    },
    retitle: ({ store, finish }, title) => finish(editLecture(store, { title, says: '' })),
    shown: ({ lecture }) => lecture,
    file: ({ lecture }) => lectureText(lecture),
  },
  scenario: {
    work: SCENARIOS,
    List: ScenarioList,
    begin: ({ store, finish }) => finish(beginScenario(store)),
    retitle: ({ store, act }, title) => act(() => reword(store, { title })),
    shown: ({ ownScenario }) => ownScenario,
    file: savedFile,
  },
  challenge: {
    work: CHALLENGES,
    List: OwnChallenges,
    async begin({ store, open, act }) {
      await open(libraryDocument('lost-reply'))
      await act((s) => draftChallenge(store, { ...newChallenge(s), goal: 'Break it.', value: '7' }))
    },
    retitle: ({ store, act }, title) => act(() => editChallenge(store, { title })),
    shown: ({ annotation }) => ({ id: annotation.challenge.id, title: annotation.title }),
    file: savedFile,
  },
}

describe.each(Object.entries(KINDS))(
  'a %s',
  (noun, { work, List, begin, retitle, shown, file }) => {
    const key = `one-machine.${work.kind.key}`
    async function author() {
      const tab = teacherTab()
      await begin(tab)
      await retitle(tab, 'First')
      return tab
    }
    /** Outside a browser, React reads a store's initial state. */
    function listed(tab) {
      Object.assign(work.useContents.getInitialState(), work.latest())
      const text = tab.text(List)
      Object.assign(work.useContents.getInitialState(), { entries: [], unread: [], isSaved: true })
      return text
    }

    test('outlasts a full storage and a reload, and is stored once there is room', async () => {
      const tab = await author()
      const full = vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
        throw new Error('The quota is exceeded.')
      })
      await retitle(tab, 'Second')
      expect(tab.state().notice.sentence).toContain(`storage is full or turned off, so the ${noun}`)
      const later = await reloaded(tab)
      expect(listed(later)).toContain('Second')
      full.mockRestore()
      await retitle(later, 'Third')
      expect(work.latest()).toMatchObject({ isSaved: true, entries: { length: 1 } })
      expect(listed(later)).toContain('Third')
    })

    test('is stored beside damaged storage, which is reported and kept', async () => {
      const tab = await author()
      for (const damaged of [localStorage.getItem(key).slice(0, -40), '["not the list"]']) {
        localStorage.setItem(key, damaged)
        await retitle(tab, `Beside ${damaged.length}`)
        expect(JSON.parse(localStorage.getItem(key)).lectures).toEqual([expect.anything(), damaged])
        expect(listed(tab)).toContain(`A stored ${noun} is damaged`)
        expect(listed(tab)).toContain(`Beside ${damaged.length}`)
      }
    })

    test('stays as it is when its file or its link is cut short', async () => {
      const tab = await author()
      const [before, text] = [storedVersions(), (await file(tab.state())).slice(0, -40)]
      await tab.finish(openFile(tab.store, libraryDocument, { name: 'cut.json', text }))
      expect(tab.state().notice.sentence).toMatch(
        /^cut.json cannot be opened.*(incomplete|ends too early)/,
      )
      const link = entryLinksOf(tab.state()).teachersLink.slice(0, -40)
      expect((await readLink(link, libraryDocument)).sentence).toMatch(/^This link is incomplete/)
      expect([storedVersions(), shown(tab.state()).title]).toEqual([before, 'First'])
    })

    test('is offered when a bookmark opens its students’ copy', async () => {
      const tab = await author()
      const [before, other] = [storedVersions(), teacherTab()]
      recogniseOwnWork(other.store)
      await visit(other, entryLinksOf(tab.state()).address)
      expect(shown(other.state()).id).toBeUndefined()
      expect(other.state().notice.action.label).toBe(`Open your ${noun}`)
      await other.finish(other.state().notice.action.run())
      expect([shown(other.state()).id, storedVersions()]).toEqual([shown(tab.state()).id, before])
    })

    // The outline says it of a lecture.
    if (noun !== 'lecture')
      test('is listed as the only copy, which a browser that has refused may delete', async () => {
        expect(listed(await author())).toContain('Saved only in this browser, which may delete it.')
      })
  },
)

test('a challenge that an earlier release stored is taken over once, and stays deleted', async () => {
  const tab = teacherTab()
  await KINDS.challenge.begin(tab)
  await KINDS.challenge.retitle(tab, 'First')
  const [{ id, link }] = CHALLENGES.latest().entries
  localStorage.removeItem('one-machine.challenges')
  localStorage.setItem(`one-machine.challenge.${id}`, `1234${link}`)
  expect(CHALLENGES.latest()).toMatchObject({ entries: [{ id, link }], editedAt: { [id]: 1234 } })
  await KINDS.challenge.retitle(tab, 'Second')
  expect(Object.keys(storedVersions())).toEqual([id])
  CHALLENGES.delete(id)
  expect(storedVersions()).toEqual({})
})
