/** Opens a scenario, or one of the other screens. */

import type { StoreApi } from 'zustand/vanilla'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { AppActions } from './app-actions.ts'
import type { AppState, FindScenario, Store } from './app-state.ts'
import { entryLinksOf } from './links/entry-links.ts'
import { openLecture } from './links/lecture.ts'
import { readLink } from './links/link.ts'
import { openRun } from './links/opening.ts'
import { linkToPractice } from './links/plain-links.ts'
import { notLoaded } from './load-failure.ts'
import { rememberPresenting } from './memory.ts'
import { isLeftPage } from './modes/bookmark.ts'
import { go } from './modes/go.ts'
import { STORY } from './modes/mode.ts'
import { titleHere } from './own-scenario.ts'

type ScreenActions = Pick<
  AppActions,
  | 'open'
  | 'openRun'
  | 'gallery'
  | 'openLab'
  | 'openEditor'
  | 'openProtocol'
  | 'openSyllabus'
  | 'openCourse'
  | 'openMarking'
  | 'openLecture'
  | 'practise'
>

const NO_SCENARIO: Partial<AppState> = {
  document: null,
  inputs: null,
  annotation: null,
  base: null,
  challenge: null,
  lecture: null,
  ownScenario: null,
  selection: null,
}

export function screenActions(store: StoreApi<Store>, find: FindScenario): ScreenActions {
  return {
    open: (id) => open(store, find, id),
    openRun: (opening) => openRun(store, opening),
    gallery: () => leave(store, { screen: 'gallery' }),
    openLab: (labQuery = '') => leave(store, { screen: 'lab', labQuery }),
    openEditor: () => leave(store, { screen: 'editor' }),
    openProtocol: () => {
      leave(store, { screen: 'protocol' })
      go(store, { ...NO_SCENARIO, mode: STORY, screen: 'protocol' })
    },
    openSyllabus: () => leave(store, { screen: 'syllabus' }),
    openCourse: (coursePage) => leave(store, { screen: 'course', coursePage }),
    openMarking: (markedLink) => leave(store, { screen: 'marking', markedLink }),
    openLecture: (lecture, entry) => openLecture(store, find, lecture, entry),
    practise: () => practise(store, find),
  }
}

function leave(store: StoreApi<Store>, to: Pick<AppState, 'screen'> & Partial<AppState>): void {
  // Otherwise a reload would open the next scenario in presentation mode.
  rememberPresenting(false)
  const state = store.getState()
  const left = state.screen === 'scenario' && state.document
  const { address, teachersLink: link = address } = entryLinksOf(state)
  const origin = left
    ? { title: titleHere(state) ?? left.title, link, address, mode: state.mode }
    : state.origin
  store.setState({
    ...to,
    origin: to.screen === 'gallery' ? null : origin,
    tab: 'diagram',
    bookmarks: state.bookmarks.filter((each) => !isLeftPage(each)),
    waiting: [],
    approach: null,
    needed: null,
    playing: false,
    presenting: false,
    dialog: null,
    notice: null,
  })
}

async function practise(store: StoreApi<Store>, find: FindScenario): Promise<void> {
  const { document, screen, lecture, openRun, notify } = store.getState()
  const read = document && (await readLink(linkToPractice(document), find))
  const now = store.getState()
  // The user may have navigated away meanwhile.
  if (!read || now.document !== document || now.screen !== screen) return
  if (read.ok) openRun({ ...read.opening, lecture })
  else notify(read)
}

/** Opens a lesson as its card does. If the gallery has made the run, the screen is first drawn with its picture. */
export function openCard(store: StoreApi<Store>, document: ScenarioDocument): void {
  openRun(store, { document, authored: false, inputs: defaultInputs(document), tab: 'diagram' })
  store.setState(({ embed }) => ({ awaitsFirstMotion: !embed }))
  store.getState().runs.showFinished()
}

function open(store: StoreApi<Store>, find: FindScenario, id: string): void {
  const { notify } = store.getState()
  const found = find(id)
  if (!found) {
    store.setState({ screen: 'gallery' })
    return notify({ sentence: `There is no lesson “${id}”. Choose one below.` })
  }
  if (!(found instanceof Promise)) return openCard(store, found)
  const { screen, document: before } = store.getState()
  // The user may have navigated away meanwhile.
  const isWaiting = (): boolean => {
    const now = store.getState()
    return now.screen === screen && now.document === before
  }
  found.then(
    (document) => isWaiting() && openCard(store, document),
    () => isWaiting() && notify(notLoaded(id)),
  )
}
