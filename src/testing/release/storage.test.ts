// @slow
// What a release left in the browser's storage is read back.
import { afterEach, expect, test, vi } from 'vitest'
import { groupBy } from '../../base/group-by.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { listDrafts, resumeDraft, useDrafts } from '../../ui/authoring/editor/drafts.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { readPreference, wasPresenting } from '../../ui/store/memory.ts'
import { readProgress } from '../../ui/store/progress.ts'
import { createAppStore } from '../../ui/store/store.ts'
import { storageWith } from '../page/storage.ts'
import { corpus, findMissing, recordsHash } from './corpus.ts'
import { drawnIn, factsOf, keptSandboxAfter, stateAt } from './screen-facts.ts'

// The lectures are read when their module loads, and again when another tab has changed them.
const listeners = new Map()
vi.stubGlobal('addEventListener', (type, listener) => listeners.set(type, listener))
const { useLecture } = await import('../../ui/teaching/lecture/stored-lecture.ts')
const readLectures = listeners.get('storage')
vi.unstubAllGlobals()
afterEach(() => vi.unstubAllGlobals())

function restore(entry) {
  for (const name of ['localStorage', 'sessionStorage'])
    vi.stubGlobal(name, storageWith(entry[name]))
}

test.each(corpus('preferences'))('the preferences of $release are restored: $state', (entry) => {
  vi.stubGlobal('requestAnimationFrame', () => 0)
  restore(entry)
  const { theme, singleKeys } = createAppStore(libraryDocument).getState()
  expect({ theme, singleKeys, presenting: wasPresenting() }).toEqual(entry.state)
  expect(readPreference('public-address')).toBe(entry.publicAddress ?? null)
})

// Several releases recorded different facts of one stored session, which is opened once for all of them.
// Sorting puts the sessions of one lesson side by side, so that they find its runs in the cache.
const sessionOf = ({ link, localStorage, sessionStorage }): string =>
  JSON.stringify([link, localStorage, sessionStorage])
const sandboxes = [...groupBy(corpus('sandboxes'), sessionOf)]
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .map(([, entries]) => ({ ...entries[0], entries }))

test.each(sandboxes)('the Sandbox that $release kept opens whole: $name', async (stored) => {
  restore(stored)
  const state = await keptSandboxAfter(stored.link)
  for (const entry of stored.entries) {
    expect(factsOf(state), entry.release).toMatchObject(entry.facts)
    expect(findMissing(entry.drawn, drawnIn(state)), entry.release).toEqual([])
    // Only the sessions of 1.10.0 and later have their own link and their run's hash.
    for (const each of entry.address ? [state, await stateAt(entry.address)] : [])
      if (each.document.revision === entry.revision)
        expect(recordsHash(each.run.summary.fingerprint), entry.release).toBe(entry.records)
  }
})

test.each(corpus('work'))('drafts and lecture %# of $release open whole', async (entry) => {
  restore(entry)
  useDrafts.setState(useDrafts.getInitialState())
  readLectures({ key: 'lectures' })
  expect(listDrafts()).toEqual(entry.drafts)
  expect(resumeDraft()).toBe(true)
  expect(useDrafts.getState().current.id).toBe(entry.current)
  const loads = ({ text }) => loadDocument(text, { hosts: HOST_LIMITS.file }, knownNames()).ok
  expect(
    listDrafts()
      .filter(loads)
      .map(({ id }) => id),
  ).toEqual(entry.loadable)
  const { contents } = useLecture.getState()
  expect(contents).toEqual(entry.lecture)
  for (const { link } of contents.lessons)
    expect((await readLink(link.join(''), libraryDocument)).sentence).toBeUndefined()
})

test.each(corpus('work').filter(({ progress }) => progress))(
  'the progress that $release stored is read',
  (entry) => {
    restore(entry)
    expect(readProgress()).toEqual(entry.progress)
  },
)
