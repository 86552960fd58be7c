/** Seeded random walks through a teacher's actions, in the store. A test adds its own actions, and its check after each. */
import { RandomStream } from '../../simulation/engine/random.ts'
import { loadDraft } from '../../ui/authoring/editor/check.ts'
import { useDrafts } from '../../ui/authoring/editor/drafts.ts'
import { keepScenarios } from '../../ui/authoring/own-scenario/keeping.ts'
import { editCode, loadCode, openCode, useCode } from '../../ui/authoring/protocol/session.ts'
import { teachingItems } from '../../ui/site/more/items.tsx'
import { keepSandboxes } from '../../ui/store/links/kept-sandboxes.ts'
import { isOnPage } from '../../ui/store/modes/mode.ts'
import { ownOpening } from '../../ui/store/own-opening.ts'
import { draftOf, showsCode } from '../../ui/store/scenario.ts'
import { finishDraft } from '../../ui/store/story/annotating.ts'
import { editChallenge, storeChangedRuns } from '../../ui/teaching/annotate/stored-challenges.ts'
import { addAllPages, addWhatIsOnScreen } from '../../ui/teaching/lecture/adding.ts'
import { undoOrRedo } from '../../ui/teaching/lecture/editing.ts'
import { canAddAllPages } from '../../ui/teaching/lecture/new-steps.ts'
import { offersOutline } from '../../ui/teaching/lecture/outline-form.ts'
import { changeStep } from '../../ui/teaching/lecture/own-steps.ts'
import { describeOwnPage, rewordRow } from '../../ui/teaching/lecture/rewording.ts'
import { moveRow, skipRow } from '../../ui/teaching/lecture/row-edits.ts'
import { useLecture } from '../../ui/teaching/lecture/stored-lecture.ts'
import { lecturer } from './lecturer.ts'
import { newStorage } from './storage.ts'

/** Gives the test a browser that has stored nothing. `install` is `vi.stubGlobal`. */
export function emptyBrowser(install): void {
  install('localStorage', newStorage())
  install('sessionStorage', newStorage())
  install('matchMedia', () => ({ matches: false }))
  useLecture.setState(useLecture.getInitialState())
}

/** A page that stores its user's work, as the real one does. */
export function teacherTab() {
  const tab = lecturer()
  keepSandboxes(tab.store)
  keepScenarios(tab.store)
  storeChangedRuns(tab.store)
  return tab
}

export type Tab = ReturnType<typeof teacherTab>

export interface Walk {
  /** An action may replace it, as a reload does. */
  tab: Tab
  /** The names of the actions so far. */
  readonly done: string[]
  pick<T>(items: readonly T[]): T
}

export interface Action {
  /** Returns what the action does, or a false value if the page does not offer it now. */
  offer(walk: Walk): unknown
  /** Whether it may change what the browser stores. */
  readonly isEdit?: boolean
  /** How often it is chosen, compared with 1. */
  readonly weight?: number
}

/** Everything private that the teacher types begins with one of the marks that `marksIn` finds. */
const word = (mark: 'NOTE' | 'SECRET', { done }: Walk): string =>
  mark + String.fromCharCode(97 + (done.length % 26))

const isOpen = ({ tab }: Walk): boolean => tab.state().screen === 'scenario'
const hasOutline = (walk: Walk): boolean => isOpen(walk) && offersOutline(walk.tab.state())

/** Chooses the first entry of More whose label matches. */
const inMore =
  (label: RegExp): Action['offer'] =>
  (walk) => {
    const { store, act, finish } = walk.tab
    const item = isOpen(walk) && teachingItems(store).find((each) => each && label.test(each[0]))
    return item && (() => finish(Promise.resolve(item[1]())).then(() => act(() => undefined)))
  }

/** Does something to a row of the outline that `fits`. */
const withRow =
  (work, fits = (_row): unknown => true): Action['offer'] =>
  async (walk) => {
    const rows = hasOutline(walk) ? (await walk.tab.rows()).filter(fits) : []
    return rows.length > 0 && (() => work(walk.pick(rows), walk))
  }

function write(row, fields, { tab }: Walk): Promise<void> {
  if (row.step) return tab.edit(changeStep(row.key, { ...row.step, ...fields }))
  if (row.page === null) return tab.edit(describeOwnPage(row.key, fields))
  return tab.edit(rewordRow(row.key, (words) => ({ ...words, ...fields })))
}

const hasSecret = (row): boolean => /SECRET/.test(JSON.stringify([row.title, row.step, row.words]))

function typeInCode({ tab, done }: Walk): Promise<void> {
  return tab.act(() => {
    editCode(tab.store, `${useCode.getState().text}# Edit ${done.length}\n`, false)
    loadCode(tab.store)
  })
}

export const TEACHERS_ACTIONS: Record<string, Action> = {
  Next: { offer: (walk) => isOpen(walk) && (() => walk.tab.turn(1)) },
  Back: { offer: (walk) => isOpen(walk) && (() => walk.tab.turn(-1)) },
  'go to a page': { offer: withRow((row, { tab }) => tab.jump(row)), weight: 2 },
  'crash a machine': {
    // In a challenge's form, the faults are part of the draft.
    isEdit: true,
    offer: (walk) => {
      const { document, run } = walk.tab.state()
      return isOpen(walk) && run && (() => walk.tab.fault('crash', walk.pick(document.hosts).name))
    },
  },
  'Add all pages': {
    isEdit: true,
    weight: 12,
    offer: (walk) => {
      const { store, state, finish } = walk.tab
      return hasOutline(walk) && canAddAllPages(state()) && (() => finish(addAllPages(store)))
    },
  },
  'Add what is on screen': {
    isEdit: true,
    offer: async (walk) => {
      const { store, state, finish, here } = walk.tab
      // On a skipped page, it would show that page on purpose.
      const isOffered = hasOutline(walk) && !(isOnPage(state()) && (await here())?.isSkipped)
      return isOffered && (() => finish(addWhatIsOnScreen(store)))
    },
  },
  'Add to your lecture': { isEdit: true, offer: inMore(/to your lecture$/) },
  'Edit a copy': { isEdit: true, offer: inMore(/^Edit (a copy|in this browser)$/) },
  'write a note': {
    isEdit: true,
    offer: withRow((row, walk) => write(row, { note: word('NOTE', walk) }, walk)),
  },
  'skip a page': {
    isEdit: true,
    offer: withRow((row, { tab }) => tab.edit(skipRow(row.key, true))),
  },
  'reword a skipped page': {
    isEdit: true,
    offer: withRow(
      (row, walk) => write(row, { title: word('SECRET', walk) }, walk),
      (row) => row.isSkipped && row.page !== 'takeaway',
    ),
  },
  'show a skipped page': {
    isEdit: true,
    offer: withRow(
      (row, { tab }) => tab.edit(skipRow(row.key, false)),
      (row) => row.isSkipped && row.page !== 'takeaway' && !hasSecret(row),
    ),
  },
  'move a page': {
    isEdit: true,
    offer: withRow((row, { tab, pick }) => tab.edit(moveRow(row.key, pick([1, -1])))),
  },
  ...Object.fromEntries(
    (['undo', 'redo'] as const).map((direction) => [
      `${direction} in the outline`,
      {
        isEdit: true,
        offer: (walk) =>
          hasOutline(walk) &&
          walk.tab.state().lecture?.id &&
          (() => walk.tab.finish(undoOrRedo(walk.tab.store, direction))),
      },
    ]),
  ),
  'type in Code': {
    isEdit: true,
    weight: 2,
    offer: (walk) => {
      const { store, state, act } = walk.tab
      if (!isOpen(walk) || state().document.protocol === undefined) return false
      return async () => {
        const { code } = state()
        await act(() => store.setState({ code: true }))
        await act(() => openCode(store))
        await typeInCode(walk)
        await act(() => store.setState({ code }))
      }
    },
  },
  'Open in the editor': { isEdit: true, offer: inMore(/^Open in the editor$/) },
  'Open as a lesson': {
    offer: ({ tab }) =>
      tab.state().screen === 'editor' &&
      (() =>
        tab.act((s) =>
          s.openRun(ownOpening(loadDraft(useDrafts.getState().current.text).document)),
        )),
  },
  'leave the editor': {
    offer: ({ tab }) => {
      const { screen, origin } = tab.state()
      return screen === 'editor' && origin && (() => tab.follow(origin.link, 'ourselves'))
    },
  },
  'open the challenge’s form': { isEdit: true, offer: inMore(/ challenge$/) },
  'write a challenge for credit': {
    isEdit: true,
    weight: 4,
    offer: (walk) => {
      const challenge = isOpen(walk) && draftOf(walk.tab.state())?.challenge
      const words = { purpose: 'credit', goal: 'Break it.', explanation: word('SECRET', walk) }
      const edited = challenge && { ...challenge, ...words, value: challenge.value || '77' }
      return (
        edited && (() => walk.tab.act(() => editChallenge(walk.tab.store, { challenge: edited })))
      )
    },
  },
  'Try it as a student': {
    weight: 4,
    offer: (walk) =>
      isOpen(walk) &&
      draftOf(walk.tab.state())?.challenge?.goal &&
      (() => walk.tab.act(() => finishDraft(walk.tab.store))),
  },
}

export interface WalkOptions {
  readonly seed: number
  readonly length: number
  readonly tab: Tab
  readonly actions?: Record<string, Action>
  /** Runs at the start, without an action, and after each action. */
  check(walk: Walk, action?: Action): unknown
}

/** Returns the names of its actions. An error names the seed and the actions that led to it. */
export async function walkAsTeacher(options: WalkOptions): Promise<string[]> {
  const { seed, length, tab, actions = TEACHERS_ACTIONS, check } = options
  const random = new RandomStream(seed, 'teacher')
  const walk: Walk = { tab, done: [], pick: (items) => items[random.below(items.length)] }
  try {
    await check(walk)
    while (walk.done.length < length) {
      const offers = []
      for (const [name, action] of Object.entries(actions)) {
        const run = await action.offer(walk)
        if (run) offers.push(...Array(action.weight ?? 1).fill({ name, action, run }))
      }
      const { name, action, run } = walk.pick(offers)
      walk.done.push(name)
      await run()
      // The panel of Code does this whenever its document changes.
      if (isOpen(walk) && showsCode(walk.tab.state()))
        await walk.tab.act(() => openCode(walk.tab.store))
      await check(walk, action)
    }
  } catch (error) {
    error.message = `Seed ${seed}, after ${walk.done.join(', ')}: ${error.message}`
    throw error
  }
  return walk.done
}
