/** Opens a page of a teacher's own lecture. */

import type { StoreApi } from 'zustand/vanilla'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { LecturePart, OwnLecture } from '../../../sharing/links/lecture.ts'
import {
  adjacentPart,
  linkOfPart,
  missingPagesNotice,
  pagesOfPart,
  shownPagesOf,
} from '../../../sharing/links/lecture-pages.ts'
import type { PartEntry } from '../app-actions.ts'
import type { AppState, FindScenario, Opening, Store } from '../app-state.ts'
import { endPassingValues } from '../changes/passing-values.ts'
import { leaveAnswer } from '../modes/answer.ts'
import { keepWork, linkToWork, returnToWork } from '../modes/kept-work.ts'
import { isOnPage } from '../modes/mode.ts'
import { showText } from '../modes/story.ts'
import { whenReady } from '../runs/when-ready.ts'
import { decodedPart, isOwnPage, partHere } from '../story/lecture-part.ts'
import { showPage } from '../story/pages.ts'
import { showStep } from '../story/step-runs.ts'
import { storyOf } from '../story/steps.ts'
import { compareWithLink } from './fingerprint-notice.ts'
import { readLink } from './link.ts'
import { openedRun } from './opening.ts'

/** The parameters and the seed of the main run, whichever run the link shows. */
export function mainInputsOf(opening: Opening): Opening['inputs'] {
  const { document, inputs, main } = opening
  return openedRun(opening) === null && !main ? inputs : { ...defaultInputs(document), ...main }
}

/** The pages of the lesson that a part's link opens. None if the outline lists the part as a whole. */
export function lessonPages(part: LecturePart, opening: Opening): string[] {
  const { document, challenge } = opening
  if (challenge || isOwnPage(part) || decodedPart(part)?.practice) return []
  const steps = activeSteps(document, mainInputsOf(opening).parameters).map(({ id }) => id)
  return steps.length === 0 ? [] : [...steps, TAKEAWAY]
}

/** The page at which a part is entered, among those that its lesson has with its parameters. */
function entryPage(
  { document }: Pick<Opening, 'document'>,
  part: LecturePart,
  pages: readonly string[],
  entry: PartEntry,
): string | undefined {
  if (typeof entry === 'object') return entry.page
  const [shown, all] = [shownPagesOf(document, part), pagesOfPart(document, part)].map((ids) =>
    ids.filter((id) => pages.includes(id)),
  )
  return (shown?.length ? shown : all)?.at(entry === 'last' ? -1 : 0)
}

/** The same lesson with the same values, at one of its pages. */
export function openingAtPage(opening: Opening, page: string): Opening {
  const { document, authored, annotation = null, base = null, changes } = opening
  const { parameters, seed } = mainInputsOf(opening)
  const isUsual = Object.keys(parameters).length === 0 && seed === defaultInputs(document).seed
  const lesson = { document, authored, annotation, base, changes, inputs: defaultInputs(document) }
  return {
    ...lesson,
    ...(!isUsual && { main: { parameters, seed } }),
    page: { step: page },
    tab: 'diagram',
  }
}

/** Goes to a page of the lesson on screen, and plays its motion if Next has led there. */
export function turnToPage(store: StoreApi<Store>, page: string, plays = false): void {
  if (endPassingValues(store)) return whenReady(store, () => turnToPage(store, page, plays))
  showText(store)
  if (!plays || page === TAKEAWAY) return showPage(store, { step: page }, () => undefined)
  whenReady(store, () => {
    leaveAnswer(store)
    const index = storyOf(store.getState()).findIndex(({ id }) => id === page)
    showStep(store, index, 1)
  })
}

/** Whether a part's pages belong to the lesson on screen, so that nothing has to be loaded or simulated again. */
function isAtHand(state: AppState, part: LecturePart): boolean {
  const here = partHere(state)
  const isLesson = state.screen === 'scenario' && isOnPage(state) && storyOf(state).length > 0
  return isLesson && here !== undefined && !isOwnPage(here) && linkOfPart(here) === linkOfPart(part)
}

/** Each store's latest request, which overtakes an earlier one whose lesson is still loading. */
const requests = new WeakMap<StoreApi<Store>, symbol>()

export async function openLecture(
  store: StoreApi<Store>,
  find: FindScenario,
  lecture: OwnLecture,
  entry: PartEntry = 'first',
): Promise<void> {
  const before = store.getState()
  const part = lecture.lessons[lecture.index]
  const request = Symbol()
  requests.set(store, request)
  if (!part) return
  keepWork(store)
  if (returnToWork(store, lecture)) return
  const index = adjacentPart(lecture, entry === 'last' ? -1 : 1)
  const passOver = (): Promise<void> =>
    openLecture(store, find, { ...lecture, index }, entry === 'last' ? entry : 'first')
  if (before.document && isAtHand(before, part)) {
    const pages = [...storyOf(before).map(({ id }) => id), TAKEAWAY]
    const page = entryPage({ document: before.document }, part, pages, entry)
    // The lesson's parameters may leave out every step of a part.
    if (page === undefined && index >= 0) return passOver()
    store.setState({ lecture })
    return turnToPage(store, page ?? TAKEAWAY, entry === 'first')
  }
  const work = linkToWork(before, lecture)
  const resumed = work === null ? null : await readLink(work, find, 'ourselves')
  const read = resumed?.ok ? resumed : await readLink(linkOfPart(part), find)
  const { screen, document, openRun, notify } = store.getState()
  // The user may have navigated away meanwhile.
  const isOvertaken = request !== requests.get(store)
  if (isOvertaken || screen !== before.screen || document !== before.document) return
  if (!read.ok) {
    return notify({
      sentence: `“${part.title}” in this lecture: ${read.sentence}`,
      ...(index >= 0 && { action: { label: 'Skip it', run: passOver } }),
    })
  }
  const { opening, note } = read
  const pages = lessonPages(part, opening)
  const page = pages.length > 0 ? entryPage(opening, part, pages, entry) : undefined
  if (pages.length > 0 && page === undefined && index >= 0) return passOver()
  // A lesson that begins at its beginning opens as its link says, which may be on a page before its first step.
  const isAsLinked = page === undefined || (entry === 'first' && page === pages[0])
  openRun({ ...(isAsLinked ? opening : openingAtPage(opening, page)), lecture })
  const sentence = `${note ?? ''} ${missingPagesNotice(opening.document, part)}`.trim()
  if (sentence) notify({ sentence })
  compareWithLink(store, read)
}
