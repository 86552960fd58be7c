// @slow
// A scenario that was written as text opens whole from every form in which a release kept it or gave it away.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { openStored } from '../../ui/authoring/own-scenario/opening.ts'
import { openFile } from '../../ui/site/loading/open-file.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { readLecture } from '../../ui/teaching/lecture/lecture-file.ts'
import { scenarioTab } from '../page/scenario-author.ts'
import { newStorage } from '../page/storage.ts'
import { corpus } from './corpus.ts'
import { outlineOf } from './lecture-facts.ts'
import { scenarioFactsOf } from './own-scenario-facts.ts'
import { stateAt } from './screen-facts.ts'
import { pagesOf, printedFor, textFactsOf } from './text-facts.ts'

beforeEach(() => {
  vi.stubGlobal('localStorage', newStorage())
  vi.stubGlobal('sessionStorage', newStorage())
})
afterEach(() => vi.unstubAllGlobals())

const entries = corpus('texts')

function expectWhole(state: AppState, text: string, facts: object): void {
  expect(state.ownScenario?.text).toBe(text)
  expect(textFactsOf(state)).toEqual(facts)
}

async function stateOfFile(name: string, text: string): Promise<AppState> {
  const { store, state, finish } = scenarioTab({ plays: false })
  await finish(openFile(store, libraryDocument, { name, text }))
  return state()
}

test('the texts have comments, captions, comparisons, setups and hidden parts, in the whole system and in others', () => {
  const features = [
    ({ text, students }) => text !== students.text,
    ({ facts }) => facts.captions.some(Boolean),
    ({ facts }) => facts.compared !== null,
    ({ facts }) => facts.pictures[0].setupEndNs > 0,
    ({ facts }) => facts.pictures[0].hidden.length > 0,
  ]
  const complete = entries.filter(({ files, lecture }) => files && lecture)
  expect(new Set(complete.map(({ system }) => system)).size).toBeGreaterThan(10)
  for (const hasFeature of features) {
    const systems = complete.filter(hasFeature).map(({ system }) => system)
    expect(systems).toContain('whole-system')
    expect(new Set(systems).size).toBeGreaterThan(3)
  }
})

describe.for(entries)('the text $name of $release', (entry) => {
  const { text, facts, students, files, lecture } = entry

  test('opens from the storage', async () => {
    for (const [key, stored] of Object.entries(entry.localStorage))
      localStorage.setItem(key, stored)
    const { store, state, finish } = scenarioTab({ plays: false })
    await finish(openStored(store, entry.id))
    expectWhole(state(), text, facts)
  })

  test.for(Object.keys(entry.ownLinks))('opens from its author’s %s', async (form) => {
    expectWhole(await stateAt(entry.ownLinks[form]), text, facts)
  })

  if (students) {
    test.for(Object.keys(students.links))(
      'opens from the students’ link to its %s',
      async (form) => {
        const state = await stateAt(students.links[form])
        expectWhole(state, students.text, facts)
        expect(state.cursor.time).toBe(form === 'replay' ? facts.replay.fromNs : facts.replay.toNs)
      },
    )

    test('opens without its actions', async () => {
      const { title, instructions, machines } = facts
      const opened = scenarioFactsOf(await stateAt(students.withoutActions))
      expect(opened).toMatchObject({ title, instructions, machines, actions: [] })
    })
  }

  if (files) {
    test('opens from the file that pins its run', async () => {
      expectWhole(await stateOfFile('scenario.json', files.json), students.text, facts)
    })

    test.for([
      ['its author’s', text],
      ['the students’', files.txt],
    ])('gives the same run when %s text file is read again', async ([, file]) => {
      expectWhole(await stateOfFile('scenario.txt', file), file, facts)
    })

    test('gives the same run on the command line', async () => {
      expect(await printedFor(text)).toEqual(files.printed)
    })
  }

  if (lecture)
    test('has its pages in the lecture that was made of it', async () => {
      expect(await outlineOf(readLecture(lecture.file).lecture)).toMatchObject(lecture.rows)
      expect(await pagesOf(lecture.link, lecture.rows.length)).toEqual(lecture.pages)
    })
})
