/** The outline of what is on screen, the row that is on screen, and the jump to another. */
import type { StoreApi } from 'zustand/vanilla'
import { shallow } from 'zustand/vanilla/shallow'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { type LecturePart, lecturePart, type OwnLecture } from '../../../sharing/links/lecture.ts'
import { encodeLink } from '../../../sharing/links/link.ts'
import { withoutScenarioId } from '../../../sharing/links/students-copy.ts'
import { lessonsOf, placeInPath, usePath } from '../../site/gallery/path.ts'
import { cardsOf } from '../../site/loading/library.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { openingAtPage, turnToPage } from '../../store/links/lecture.ts'
import { linkStateOf } from '../../store/links/link.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { isAtTakeaway, isOnPage } from '../../store/modes/mode.ts'
import { shownTitle } from '../../store/own-scenario.ts'
import { mainInputs } from '../../store/story/step-runs.ts'
import { pageHere } from '../../store/story/steps.ts'
import { fromStart } from '../share/from-start.ts'
import type { Row } from './outline.ts'
import { storedLecture } from './stored-lecture.ts'

/** The lesson on screen from its start, with the user's values. */
export function lessonOnScreen(state: AppState): LecturePart | undefined {
  const { document, inputs } = state
  if (!document || !inputs) return undefined
  const here = linkStateOf({ ...state, document, inputs, lecture: null })
  const { showsAccount, watch, isRevealed, ...link } = here
  const start = fromStart(link, document, mainInputs(state, document))
  return lecturePart(document.title, encodeLink(start))
}

/** The user's own scenario is one page, and has nothing of the lesson from which it is made. */
function scenarioOutline(state: AppState): OwnLecture | undefined {
  const { document, inputs, ownScenario } = state
  if (!document || !inputs || !ownScenario) return undefined
  const link = withoutScenarioId(linkStateOf({ ...state, document, inputs }))
  const title = shownTitle(ownScenario)
  return { title, lessons: [lecturePart(title, encodeLink(link))], index: 0 }
}

/** The library's lecture that is being followed, or else the lesson by itself. */
function libraryOutline(state: AppState): OwnLecture {
  const [own, path] = [lessonOnScreen(state), usePath.getState()]
  const place = state.authored ? null : placeInPath(state.document?.id ?? '')
  if (!own || !path || !place)
    return { title: own?.title ?? '', lessons: own ? [own] : [], index: 0 }
  const lessons = cardsOf(lessonsOf(path)).map((card) => lecturePart(card.title, linkTo(card)))
  return { title: path.title, lessons: lessons.with(place.index, own), index: place.index }
}

/** The outline is asked for in every frame, and making a link takes too long for that. */
let last: { readonly from: readonly unknown[]; readonly lecture: OwnLecture } | undefined

export function outlineHere(state: AppState): OwnLecture {
  if (state.lecture) return state.lecture
  const { document, challenge, changes, ownScenario, inputs } = state
  const from = [
    document,
    challenge,
    changes,
    ownScenario,
    ownScenario && inputs,
    usePath.getState(),
  ]
  if (!last || !shallow(last.from, from))
    last = { from, lecture: scenarioOutline(state) ?? libraryOutline(state) }
  return last.lecture
}

export const pageOnScreen = (state: AppState): string | undefined =>
  state.awaitedPage?.step ?? (isAtTakeaway(state) ? TAKEAWAY : pageHere(state))

/** In the Sandbox or an experiment, it is the page from which the user came. */
export function rowHere(state: AppState, rows: readonly Row[]): Row | undefined {
  const [{ index }, page] = [outlineHere(state), pageOnScreen(state)]
  const ofPart = rows.filter((row) => row.index === index)
  return ofPart.find((row) => row.page === page) ?? ofPart[0]
}

const CHANGES_NOT_KEPT =
  'What you tried on your page is not part of the lecture. To change its run, use “Correct a fault or value”.'

/** Opens a page of a lecture, and says so if that ends an experiment on an own step. */
export async function openPageOf(
  store: StoreApi<Store>,
  lecture: OwnLecture,
  page: string | null | undefined,
): Promise<void> {
  const { annotation, mode, changes, presenting, openLecture, notify } = store.getState()
  const hasTried = mode.kind === 'experiment' || Object.keys(changes).length > 0
  const isEditing = annotation?.run && storedLecture(lecture.id) && !presenting
  await openLecture(lecture, page ? { page } : 'first')
  const hasEnded = isOnPage(store.getState()) && Object.keys(store.getState().changes).length === 0
  if (isEditing && hasTried && hasEnded) notify({ sentence: CHANGES_NOT_KEPT })
}

export async function showRow(
  store: StoreApi<Store>,
  { index, page, opening }: Row,
): Promise<void> {
  const state = store.getState()
  const { lecture, openRun } = state
  if (lecture) return openPageOf(store, { ...lecture, index }, page)
  // Its only row is on screen, and that row's link would not edit the stored scenario.
  if (state.ownScenario) return
  if (page !== null && index === outlineHere(state).index && isOnPage(state))
    turnToPage(store, page)
  else if (opening) openRun(page === null ? opening : openingAtPage(opening, page))
}
