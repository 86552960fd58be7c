/**
 * Keeps each scenario's Sandbox as a link, so that it survives a reload and a visit to another lesson. It comes back as a
 * bookmark, and so it never changes what a link shows.
 */

import type { StoreApi } from 'zustand/vanilla'
import { BEGIN } from '../../../analysis/cursors.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { checksum } from '../../../sharing/links/encoding.ts'
import { formatIntervention } from '../../../sharing/links/interventions.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState, Store } from '../app-state.ts'
import { NEW_SCENARIO } from '../initial-state.ts'
import { recallSandbox, rememberSandbox } from '../memory.ts'
import { type Bookmark, bookmarkOf, lastBookmark } from '../modes/bookmark.ts'
import { updateMode } from '../modes/go.ts'
import { isClocked, placeOf, sandboxAnswerHere } from '../modes/mode.ts'
import { isEmptySandbox } from '../modes/operations.ts'
import { placesHere } from '../modes/places.ts'
import { linkedMode } from '../modes/recognise.ts'
import { linkOf, readLink } from './link.ts'
import { openedRun } from './opening.ts'

/** Null where there is no Sandbox. A user's own scenario may have the id of another, so its content names it too. */
function nameOf(state: AppState): string | null {
  const { document, authored } = state
  if (!document || !placesHere(state).includes('sandbox')) return null
  const { id, title, protocol, hosts, processes } = document
  return authored
    ? `${id}.${checksum(JSON.stringify([title, protocol ?? [hosts, processes]]))}`
    : id
}

const isSandbox = (state: Pick<AppState, 'mode'>): boolean => placeOf(state) === 'sandbox'

/** An answer can be shown again, so the user's own session is kept in its place. */
function sandboxOf(state: AppState): Bookmark | undefined {
  const last = isSandbox(state) ? bookmarkOf(state) : lastBookmark(state, isSandbox)
  return (last && sandboxAnswerHere(last) && last.back) || last
}

/** The link is read only when its scenario is open, so it need not carry that. */
const WITHOUT_SCENARIO = { authored: false, base: null, annotation: null, lecture: null } as const

const stateAt = (state: AppState, bookmark: Bookmark): AppState => ({
  ...state,
  ...NEW_SCENARIO,
  ...bookmark,
  ...bookmark.sandbox,
  ...WITHOUT_SCENARIO,
})

/** Null if the Sandbox holds no work. */
function linkToSandbox(state: AppState, bookmark: Bookmark): string | null {
  const shown = stateAt(state, bookmark)
  return isEmptySandbox(shown) && Object.keys(shown.changes).length === 0 ? null : linkOf(shown)
}

/** Undefined if the link is damaged, or no longer fits the scenario. */
function bookmarkFrom(state: AppState, link: string): Bookmark | undefined {
  const read = readLink(link, () => state.document ?? undefined, 'ourselves')
  if (read instanceof Promise || !read.ok) return undefined
  const { opening } = read
  const { document, inputs, main, cursor = BEGIN, changes = {}, tab = 'diagram' } = opening
  const shown = {
    ...state,
    ...NEW_SCENARIO,
    ...opening.viewpoint,
    ...{ inputs, cursor, changes, tab },
    named: openedRun(opening),
    main: main ? { ...defaultInputs(document), ...main } : null,
  }
  const mode = linkedMode(shown, opening)
  return isSandbox({ mode }) ? bookmarkOf({ ...shown, mode }) : undefined
}

/** A link holds an answer's actions, but neither its question nor the session that it has replaced. */
function answerNote(state: AppState): string | null {
  const [answer, { back, inputs }] = [sandboxAnswerHere(state), state]
  if (!answer || !back || !inputs) return null
  const index = state.document?.byHand?.questions?.indexOf(answer.question)
  return [actionsKey(inputs), index, answer.endNs, linkOf(stateAt(state, back))].join('\n')
}

const actionsKey = ({ interventions }: RunInputs): string =>
  checksum(interventions.map(formatIntervention).join())

/** Makes the session on screen an answer again, if it is the one that the note describes. */
function resumeAnswer(store: StoreApi<Store>, note: string): void {
  const state = store.getState()
  const [key, index, endNs, link = ''] = note.split('\n')
  const question = state.document?.byHand?.questions?.[Number(index)]
  if (!state.inputs || key !== actionsKey(state.inputs) || typeof question !== 'object') return
  const [back, answer] = [bookmarkFrom(state, link), { question, endNs: Number(endNs) }]
  if (back) updateMode(store, (mode) => ({ ...mode, answer }), { back })
}

const NOT_STORED =
  'This browser cannot store your Sandbox, so a reload will lose it. To keep it, go back to it and save its link.'
const HAS_FAILED =
  'Your Sandbox is not kept, because its run has failed. If an earlier version was kept, that opens next time.'
const IS_DAMAGED = 'The Sandbox that this tab had kept cannot be opened, so it starts again.'

/** When one of these changes, a scenario has been opened without its bookmarks. */
const SCENARIO = ['document', 'annotation', 'challenge', 'lecture'] as const

/** An answer has its end once all its steps are placed. */
const isAnswerShown = (state: AppState): boolean => Boolean(sandboxAnswerHere(state)?.endNs)

/** Whether the address has ceased to hold the Sandbox. An answer takes its place there too. */
function isLeft(state: AppState, before: AppState): boolean {
  if (!isSandbox(before)) return false
  const beginsAnswer = isAnswerShown(state) && !isAnswerShown(before)
  return !isSandbox(state) || state.screen !== before.screen || beginsAnswer
}

/** Returns a function that saves the Sandbox at the instant on screen, for a page that is about to be unloaded. */
export function keepSandboxes(store: StoreApi<Store>): () => void {
  /** These serve where storage is forbidden, and in a frame, which would share it with the other frames of its deck. */
  const links = new Map<string, string | null>()
  /** A Sandbox whose run fails could never be entered again. */
  const failed = new WeakSet<RunInputs>()
  /** The Sandboxes that storage has refused. Each is reported once. */
  const reported = new Set<string>()
  const report = (sentence: string): void => store.setState({ notice: { sentence } })

  function save(state: AppState): void {
    const [name, sandbox] = [nameOf(state), sandboxOf(state)]
    // A user's own scenario has its own storage, and must not take the place of the lesson's Sandbox.
    if (name === null || sandbox?.ownScenario) return
    if (sandbox?.inputs && failed.has(sandbox.inputs)) return report(HAS_FAILED)
    const link = sandbox ? linkToSandbox(state, sandbox) : null
    links.set(name, link)
    if (state.embed) return
    const isStored = rememberSandbox(name, link)
    rememberSandbox(`${name}/answer`, answerNote(state))
    if (isStored) reported.delete(name)
    else if (link !== null && !reported.has(name)) {
      reported.add(name)
      report(NOT_STORED)
    }
  }

  function restore(state: AppState): void {
    const name = nameOf(state)
    if (name === null) return
    const note = isClocked(state.mode) && !state.embed && recallSandbox(`${name}/answer`)
    if (note) resumeAnswer(store, note)
    if (sandboxOf(state)) return
    const link = links.has(name) || state.embed ? links.get(name) : recallSandbox(name)
    const bookmark = link && bookmarkFrom(state, link)
    if (bookmark) store.setState({ bookmarks: [bookmark, ...state.bookmarks] })
    else if (link) report(IS_DAMAGED)
  }

  let latest = store.getState()
  store.subscribe(() => {
    const [before, state] = [latest, store.getState()]
    latest = state
    if (state.refused !== null && state.inputs) failed.add(state.inputs)
    if (SCENARIO.some((key) => state[key] !== before[key])) {
      save(before)
      restore(state)
    } else if (state.ownScenario && !before.ownScenario) save(before)
    else if (state.screen === 'scenario' && before.screen !== 'scenario') restore(state)
    else if (isLeft(state, before)) save(state)
  })
  return () => save(store.getState())
}
