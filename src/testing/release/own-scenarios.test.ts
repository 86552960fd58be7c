// @slow
// A user's own scenario opens whole from every form in which a release kept it or gave it away.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { openStored } from '../../ui/authoring/own-scenario/opening.ts'
import { openFile } from '../../ui/site/loading/open-file.ts'
import { progressWords } from '../../ui/store/modes/replay.ts'
import { stepHere } from '../../ui/store/story/steps.ts'
import { readLecture } from '../../ui/teaching/lecture/lecture-file.ts'
import { testPage } from '../page/page.ts'
import { scenarioTab } from '../page/scenario-author.ts'
import { newStorage } from '../page/storage.ts'
import { corpus } from './corpus.ts'
import { outlineOf } from './lecture-facts.ts'
import { scenarioFactsOf } from './own-scenario-facts.ts'
import { pageAt, stateAt } from './screen-facts.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
  vi.stubGlobal('sessionStorage', newStorage())
})
afterEach(() => vi.unstubAllGlobals())

describe.for(corpus('own-scenarios'))('the scenario $name of $release', (entry) => {
  test.for(['address', 'link', 'replay'])('opens from its %s', async (form) => {
    const state = await stateAt(entry[form])
    expect(scenarioFactsOf(state)).toEqual(entry.facts)
    if (form === 'replay') expect(progressWords(state)).toBe(`0 of ${entry.facts.actions.length}`)
  })

  test('opens without its actions', async () => {
    const { records, ...facts } = entry.facts
    const state = await stateAt(entry.withoutActions)
    expect(scenarioFactsOf(state)).toMatchObject({ ...facts, actions: [] })
  })

  test('opens from the storage', async () => {
    for (const [key, text] of Object.entries(entry.localStorage)) localStorage.setItem(key, text)
    const { store, state, finish } = scenarioTab({ plays: false })
    await finish(openStored(store, entry.id))
    expect(scenarioFactsOf(state())).toEqual(entry.facts)
  })

  test('opens from its file', async () => {
    const { store, state, finish } = scenarioTab({ plays: false })
    await finish(openFile(store, libraryDocument, { name: 'scenario.json', text: entry.file }))
    expect(scenarioFactsOf(state())).toEqual(entry.facts)
  })
})

test.for(corpus('own-scenarios').filter(({ lecture }) => lecture))(
  'the lecture that $release made of the scenario $name has its pages and its machines',
  async ({ lecture, facts }) => {
    expect(await outlineOf(readLecture(lecture.file).lecture)).toMatchObject(lecture.rows)
    const { state, act, finish } = await pageAt(lecture.link, testPage())
    for (const { title } of lecture.rows.filter(({ page }) => page === null)) {
      expect(stepHere(state()).title).toBe(title)
      await finish(act(({ storyStep }) => storyStep(1)))
    }
    expect(state().run.setup.hosts.map(({ name }) => name)).toEqual(facts.machines)
  },
)
