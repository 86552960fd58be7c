/** What an author does besides the teacher's walk: scenarios, reloads, a second tab and bookmarks, and a check that nothing is lost. */
import { expect } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../sharing/links/link.ts'
import { reword } from '../../ui/authoring/own-scenario/keeping.ts'
import { openStored } from '../../ui/authoring/own-scenario/opening.ts'
import { withText } from '../../ui/authoring/own-scenario/scenario-text.ts'
import { SCENARIOS, storedLink } from '../../ui/authoring/own-scenario/stored-scenarios.ts'
import { entryLinksOf } from '../../ui/store/links/entry-links.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { revisit } from '../../ui/store/links/revisiting.ts'
import { isClocked } from '../../ui/store/modes/mode.ts'
import { startAgain } from '../../ui/store/modes/places.ts'
import { actionsOf } from '../../ui/store/modes/replay.ts'
import { CHALLENGES, openChallenge } from '../../ui/teaching/annotate/stored-challenges.ts'
import { recalledHistory, useEdits } from '../../ui/teaching/lecture/edit-history.ts'
import { followStorage, openOwnLecture, undoOrRedo } from '../../ui/teaching/lecture/editing.ts'
import { LECTURES } from '../../ui/teaching/lecture/stored-lecture.ts'
import { marksIn } from '../fixtures/private-lecture.ts'
import { newStorage } from './storage.ts'
import { type Action, type Tab, TEACHERS_ACTIONS, teacherTab, type Walk } from './teacher-walk.ts'

/** The version of everything that is stored, by its id. */
export const storedVersions = (): Record<string, string> =>
  Object.fromEntries(
    [LECTURES, SCENARIOS, CHALLENGES].flatMap((work) =>
      work.latest().entries.map((each) => [each.id, work.kind.versionOf(each)]),
    ),
  )

const linkOfEntry = (tab: Tab): string => {
  const { address, teachersLink } = entryLinksOf(tab.state())
  return teachersLink ?? address
}

/** As the address does it, and then the outline. */
export async function visit(tab: Tab, link: string): Promise<Tab> {
  const { opening } = await readLink(link, libraryDocument, 'ourselves')
  await tab.act(() => revisit(tab.store, opening))
  await tab.finish(followStorage(tab.store))
  return tab
}

export function reloaded(tab: Tab): Promise<Tab> {
  useEdits.setState(recalledHistory(), true)
  return visit(teacherTab(), linkOfEntry(tab))
}

/** For each walk, the tab that is not in front, and the links that its user has been at. */
const otherTabs = new WeakMap<Walk, { tab: Tab; storage: unknown }>()
const visited = new WeakMap<Walk, { own: string; address: string }[]>()

async function switchTabs(walk: Walk): Promise<void> {
  const other = otherTabs.get(walk)
  otherTabs.set(walk, { tab: walk.tab, storage: sessionStorage })
  globalThis.sessionStorage = other?.storage ?? newStorage()
  useEdits.setState(recalledHistory(), true)
  walk.tab = other?.tab ?? (await reloaded(walk.tab))
  await walk.tab.finish(followStorage(walk.tab.store))
}

const isOpen = ({ tab }: Walk): boolean => tab.state().screen === 'scenario'

const inScenario =
  (work, fits = (_state): unknown => true): Action['offer'] =>
  (walk) => {
    const state = walk.tab.state()
    const isOffered = state.ownScenario && isClocked(state.mode) && fits(state)
    return isOffered && (() => walk.tab.act((now) => work(now, walk)))
  }

const hasText = ({ ownScenario }): boolean => ownScenario.text !== undefined

const SCENARIO_EDITS: Record<string, Action['offer']> = {
  'type a line': inScenario(
    (state, { done }) => state.typeLine('W1', `echo ${done.length}`),
    (state) => state.mode.kind === 'shell',
  ),
  'remove an action': inScenario(
    (state, { pick }) =>
      state.removeIntervention(state.inputs.interventions.indexOf(pick(actionsOf(state)))),
    (state) => actionsOf(state).length > 1,
  ),
}

/** Makes an edit, perhaps reloads, and requires Undo to restore what was stored. An edit that makes a copy leaves the original. */
const undoing = (offer: Action['offer'], undo: (tab: Tab) => Promise<void>): Action => ({
  isEdit: true,
  weight: 2,
  async offer(walk) {
    const edit = await offer(walk)
    if (!edit) return false
    return async () => {
      const before = storedVersions()
      await edit()
      const after = storedVersions()
      const isReplaced = Object.keys(before).some((id) => after[id] !== before[id])
      if (walk.pick([true, true, false])) walk.tab = await reloaded(walk.tab)
      if (!isReplaced) return
      await undo(walk.tab)
      expect(storedVersions()).toEqual(before)
    }
  },
})

const openingStored = (work, open): Action => ({
  offer: ({ tab, pick }) => {
    const { entries } = work.latest()
    return entries.length > 0 && (() => tab.finish(open(tab.store, pick(entries))))
  },
})

const revisiting = (which: 'own' | 'address'): Action => ({
  offer: (walk) =>
    visited.has(walk) && (() => visit(walk.tab, walk.pick(visited.get(walk))[which])),
})

/** None of these is an edit. */
export const COMING_BACK: Record<string, Action> = {
  reload: {
    weight: 2,
    offer: (walk) => isOpen(walk) && (async () => (walk.tab = await reloaded(walk.tab))),
  },
  'switch tabs': { weight: 3, offer: (walk) => isOpen(walk) && (() => switchTabs(walk)) },
  'the browser’s Back': revisiting('own'),
  'open a bookmark': revisiting('address'),
  'open a stored scenario': openingStored(SCENARIOS, (store, { id }) => openStored(store, id)),
  'open a stored lecture': openingStored(LECTURES, openOwnLecture),
  'open a stored challenge': openingStored(CHALLENGES, (store, { id }) => openChallenge(store, id)),
}

const withUndo = (edits: Record<string, Action['offer']>, undo): Record<string, Action> =>
  Object.fromEntries(
    Object.entries(edits).map(([name, offer]) => [`${name} and undo it`, undoing(offer, undo)]),
  )

export const SCENARIO_ACTIONS: Record<string, Action> = {
  ...COMING_BACK,
  ...Object.fromEntries(
    Object.entries(SCENARIO_EDITS).map(([name, offer]) => [
      name,
      { offer, isEdit: true, weight: 3 },
    ]),
  ),
  ...withUndo(SCENARIO_EDITS, (tab) => tab.act((state) => state.undo())),
  retitle: {
    isEdit: true,
    offer: inScenario((_, { tab, done }) => reword(tab.store, { title: `Title ${done.length}` })),
  },
  'type an unfinished line': {
    isEdit: true,
    weight: 2,
    offer: inScenario(({ ownScenario: own }, { tab, done }) => {
      tab.store.setState({
        ownScenario: withText(own, `${own.text}\n# SECRETnote\n${done.length}`),
      })
    }, hasText),
  },
  Undo: { isEdit: true, weight: 3, offer: inScenario((state) => state.undo()) },
  'Start again': { offer: inScenario((_, { tab }) => startAgain(tab.store)) },
  Next: TEACHERS_ACTIONS.Next,
  'visit the Lesson': {
    offer: (walk) => async () => {
      for (const place of ['lesson', 'sandbox']) await walk.tab.act((state) => state.visit(place))
    },
  },
}

export const TEACHING_ACTIONS: Record<string, Action> = {
  ...TEACHERS_ACTIONS,
  ...COMING_BACK,
  ...withUndo(
    Object.fromEntries(
      ['write a note', 'skip a page', 'move a page'].map((name) => [
        name,
        TEACHERS_ACTIONS[name].offer,
      ]),
    ),
    (tab) => tab.finish(undoOrRedo(tab.store, 'undo')),
  ),
}

/**
 * Returns a check for one walk. Only an edit changes what is stored. It deletes nothing but an empty scenario, and
 * replaces no version of a scenario or a challenge that its tab has not shown.
 */
export function nothingIsLost(): (walk: Walk, action?: Action) => void {
  let before = storedVersions()
  /** What was stored when each tab last opened or edited something. */
  const known = new Map<unknown, Record<string, string>>()
  return (walk, action) => {
    const [after, name] = [storedVersions(), walk.done.at(-1) ?? '']
    const { ownScenario, annotation } = walk.tab.state()
    if (!action?.isEdit) expect(after).toEqual(before)
    const gone = Object.keys(before).filter((id) => !(id in after))
    if (ownScenario?.title !== '' || actionsOf(walk.tab.state()).length > 0)
      expect(gone).toEqual([])
    const id = ownScenario?.id ?? annotation?.challenge?.id
    const stored = action?.isEdit && SCENARIOS.find(id)
    if (stored && before[id] !== after[id])
      expect(decodeLink(storedLink(stored)).state.ownScenario.text).toBe(ownScenario.text)
    const isReplaced = id in before && before[id] !== after[id]
    if (isReplaced) expect(known.get(sessionStorage)?.[id], 'the replaced version').toBe(before[id])
    if (name !== 'switch tabs' || !known.has(sessionStorage)) known.set(sessionStorage, after)
    before = after
    if (!isOpen(walk)) return
    const links = { own: linkOfEntry(walk.tab), address: entryLinksOf(walk.tab.state()).address }
    if (ownScenario) expect(marksIn(links.address)).toEqual([])
    visited.set(walk, [...(visited.get(walk) ?? []), links])
  }
}
