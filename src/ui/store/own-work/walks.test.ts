// @slow
// Whatever an author does, with reloads and a second tab, stored work changes only by an edit, and Undo takes one back.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { spreadSeeds } from '../../../testing/harness/sweep-size.ts'
import {
  nothingIsLost,
  SCENARIO_ACTIONS,
  storedVersions,
  TEACHING_ACTIONS,
  visit,
} from '../../../testing/page/author-walk.ts'
import { EDITOR_ACTIONS, onlyTypingChanges } from '../../../testing/page/editor-walk.ts'
import { beginScenario, resolved } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser, teacherTab, walkAsTeacher } from '../../../testing/page/teacher-walk.ts'
import { reword } from '../../authoring/own-scenario/keeping.ts'
import { openResolved } from '../../authoring/own-scenario/showing.ts'
import { newChallenge } from '../../teaching/annotate/new-challenge.ts'
import { editChallenge } from '../../teaching/annotate/stored-challenges.ts'
import { addAllPages } from '../../teaching/lecture/adding.ts'
import { linkOf } from '../links/link.ts'
import { draftChallenge } from '../story/annotating.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

const STARTS = {
  async scenario({ store, act, finish }) {
    await finish(beginScenario(store))
    for (const line of ['pwd', 'ls']) await act((s) => s.typeLine('W1', line))
  },
  async 'scenario with a text'({ store, act }) {
    const written = await resolved('system lost-reply # SECRETwhy\nA add 5\ndrop REPLY\nA get')
    await act(() => openResolved(store, written))
    await act(() => reword(store, { title: 'Mine' }))
  },
  async lecture({ store, open, fault, finish }) {
    await open(libraryDocument('leader-election'))
    await fault('crash', 'P4')
    await finish(addAllPages(store))
  },
  async challenge({ store, open, act }) {
    await open(libraryDocument('leader-election'))
    await act((s) => draftChallenge(store, newChallenge(s)))
    await act(() => editChallenge(store, { title: 'Mine' }))
  },
}

const SEEDS = spreadSeeds({ tiers: 2, full: 10 })

test.each(Object.keys(STARTS).flatMap((kind) => SEEDS.map((seed) => [kind, seed])))(
  'the walk from a %s with seed %i loses nothing',
  async (kind, seed) => {
    const tab = teacherTab()
    await STARTS[kind](tab)
    expect(Object.keys(storedVersions())).toHaveLength(1)
    const actions = kind.startsWith('scenario') ? SCENARIO_ACTIONS : TEACHING_ACTIONS
    const done = await walkAsTeacher({ seed, length: 20, tab, actions, check: nothingIsLost() })
    expect(new Set(done.map((name) => Boolean(actions[name].isEdit))).size).toBe(2)
  },
)

test.each(spreadSeeds({ tiers: 2, full: 12 }))(
  'in the editor’s walk with seed %i, the text differs only by what is typed',
  async (seed) => {
    const tab = teacherTab()
    await STARTS['scenario with a text'](tab)
    const earlier = linkOf(tab.state())
    await tab.ask('A', 'Read the balance')
    await visit(tab, earlier)
    const checks = [onlyTypingChanges, nothingIsLost()]
    async function check(walk, action) {
      for (const each of checks) each(walk, action)
      if (action) return
      // Every walk begins with an edit of an earlier version, which becomes a copy.
      const edit = EDITOR_ACTIONS['correct a line']
      await edit.offer(walk)()
      await check(walk, edit)
      expect(Object.keys(storedVersions())).toHaveLength(2)
    }
    await walkAsTeacher({ seed, length: 25, tab, actions: EDITOR_ACTIONS, check })
  },
)
