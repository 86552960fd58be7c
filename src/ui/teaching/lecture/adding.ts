/** Adds lessons, links, files and what is on screen to a lecture. */

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import type { AnnotatedStep } from '../../../scenario/document/schema/annotation-schema.ts'
import { type LectureContents, lecturePart, PARTS_MAX } from '../../../sharing/links/lecture.ts'
import { atFirstPart, isOwnPageLink } from '../../../sharing/links/lecture-pages.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import { withoutScenarioId } from '../../../sharing/links/students-copy.ts'
import { isByHand } from '../../../simulation/trace/calls.ts'
import { isTyped } from '../../../simulation/trace/run-inputs.ts'
import { findScenario } from '../../site/loading/library.ts'
import type { Input } from '../../site/loading/read-files.ts'
import type { Opening, Store } from '../../store/app-state.ts'
import { isSameRun } from '../../store/changes/values.ts'
import { linkOf, readLink } from '../../store/links/link.ts'
import { demonstrationHere, isOnPage } from '../../store/modes/mode.ts'
import { newId } from '../../store/new-id.ts'
import { shownTitle } from '../../store/own-scenario.ts'
import { drawnTimeline } from '../../store/pictures/timeline-zoom.ts'
import { forLecture } from '../share/from-start.ts'
import { hasUnrunText, whyUnrun } from '../share/unrun-text.ts'
import { stepsOfActions } from './action-steps.ts'
import { recordEdit } from './edit-history.ts'
import { editLecture, openOwnLecture, receiveLecture, TOO_MANY_PARTS, tryEdit } from './editing.ts'
import { readLecture } from './lecture-file.ts'
import {
  canAddAllPages,
  canCopyExplanation,
  isOwnStepHere,
  rowsOfSteps,
  stepOnScreen,
  stepsOfExplanation,
} from './new-steps.ts'
import {
  challengeTitle,
  partOfRun,
  type Row,
  readRows,
  runsOfRows,
  shortened,
  shownRows,
} from './outline.ts'
import { lessonOnScreen, outlineHere, pageOnScreen, rowHere } from './outline-here.ts'
import { insertSteps } from './own-steps.ts'
import { insertRows, type RowEdit, removeRow } from './row-edits.ts'
import { currentLecture, useLecture } from './stored-lecture.ts'

function titleOf(link: LinkState, { document, challenge }: Opening): string {
  const { inputs, view, entersSandbox, practice } = link
  const goal = document.challenges?.find(({ id }) => id === challenge)?.goal
  if (goal !== undefined) return challengeTitle(goal)
  if (practice || !isOwnPageLink(link)) return document.title
  if (link.ownScenario) return shownTitle(link.ownScenario)
  if (view.whatIf || link.watch) return `What if? ${document.title}`
  if (view.compare) return `Two runs: ${document.title}`
  const isSandbox =
    entersSandbox || isByHand(inputs.parameters) || inputs.interventions.some(isTyped)
  return `${isSandbox ? 'Sandbox' : 'Experiment'}: ${document.title}`
}

/** The parts that a link stands for, or why it cannot be used. */
async function partsOfLink(text: string): Promise<LectureContents | string> {
  const decoded = decodeLink(text)
  if (!decoded.ok) return decoded.sentence
  const { lecture, annotation } = decoded.state
  if (lecture) return lecture
  if (annotation && !annotation.run)
    return 'This link is a draft. Open it, and copy the link from Share.'
  const read = await readLink(encodeLink(decoded.state), findScenario)
  if (!read.ok) return read.sentence
  const link = forLecture(withoutScenarioId(decoded.state), read.opening)
  const title = shortened(titleOf(link, read.opening))
  return { title: '', lessons: [lecturePart(title, encodeLink(link))] }
}

/** All the links as a lecture, or why one of them cannot be used. */
export async function lectureOfLinks(links: readonly string[]): Promise<LectureContents | string> {
  if (links.length > PARTS_MAX) return TOO_MANY_PARTS
  let all: LectureContents = { title: '', lessons: [] }
  for (const [i, link] of links.entries()) {
    const found = await partsOfLink(link)
    if (typeof found === 'string') return links.length > 1 ? `Link ${i + 1}: ${found}` : found
    all = { title: all.title || found.title, lessons: [...all.lessons, ...found.lessons] }
  }
  return all
}

/** Their keys must differ from those of the outline, which may have the same pages already. */
const asNew = (rows: readonly Row[]): Row[] =>
  rows.map((row) => ({ ...row, key: `new ${row.key}` }))

/** Appends to a stored lecture, or else makes a new one, and opens it at what was added. */
async function openWith(
  store: StoreApi<Store>,
  lecture: LectureContents | undefined,
  added: LectureContents,
): Promise<string | null> {
  const { id = newId(), title = '', lessons = [] } = lecture ?? {}
  const all = { id, title: title || added.title, lessons: [...lessons, ...added.lessons] }
  if (all.lessons.length > PARTS_MAX) return TOO_MANY_PARTS
  if (lecture?.id) recordEdit({ lecture, row: undefined }, all)
  await openOwnLecture(store, all, lecture, lessons.length || undefined)
  return null
}

/** Adds all links or none, to the outline on screen or else to a new lecture. Returns why it could not, or null. */
export async function addLinks(
  store: StoreApi<Store>,
  links: readonly string[],
): Promise<string | null> {
  const added = await lectureOfLinks(links)
  if (typeof added === 'string') return added
  if (store.getState().screen === 'scenario') {
    const rows = insertRows(asNew(await readRows(added)))
    return tryEdit(store, { rows, says: 'Added at the end of the outline.' })
  }
  // An earlier version could store a lecture that has only a title.
  const current = currentLecture()
  return openWith(store, current?.lessons.length === 0 ? current : undefined, added)
}

/** As a link, an explanation would count as one page, take a press for each of its own, and miss every correction. */
export const addsAllPages = (state: Store): boolean =>
  (canCopyExplanation(state) || (state.ownScenario !== null && canAddAllPages(state))) &&
  !demonstrationHere(state) &&
  state.mode.kind !== 'watch'

/** A lecture’s pages draw only the first run of a comparison, so they tell only of that. */
const allSteps = (state: Store): AnnotatedStep[] =>
  canCopyExplanation(state)
    ? stepsOfExplanation(state)
    : stepsOfActions({ ...state, comparison: null })

/** The link on screen as parts. It has all the own steps of its lesson, so those that the lecture hides stay skipped. */
async function partsOfScreensLink(state: Store): Promise<LectureContents | string> {
  const { lecture, annotation } = state
  const added = await lectureOfLinks([linkOf({ ...state, lecture: null })])
  if (typeof added === 'string' || !lecture || !annotation?.steps[0]) return added
  const shown = shownRows(await readRows(lecture)).filter(({ opening }) =>
    dequal(opening?.annotation, annotation),
  )
  const rows = (await readRows(added)).map((row) => ({
    ...row,
    isSkipped: row.page !== null && !shown.some(({ page }) => page === row.page),
  }))
  return { ...added, lessons: runsOfRows(rows).map(partOfRun) }
}

async function partsOnScreen(state: Store): Promise<LectureContents | string> {
  if (!addsAllPages(state)) return partsOfScreensLink(state)
  const rows = await rowsOfSteps(state, allSteps(state))
  if (!rows[0]?.step) return `Nothing was added. ${rows[0]?.problem}`
  return { title: '', lessons: runsOfRows(rows).map(partOfRun) }
}

async function refuseUnrun(store: StoreApi<Store>): Promise<void> {
  store.getState().notify({ sentence: `Nothing was added. ${await whyUnrun(store)}` })
}

/** Adds the lesson on screen, or the user's run, to the lecture that was edited last. */
export async function addToCurrentLecture(store: StoreApi<Store>): Promise<void> {
  const state = store.getState()
  if (hasUnrunText(state)) return refuseUnrun(store)
  const added = await partsOnScreen(state)
  const sentence =
    typeof added === 'string' ? added : await openWith(store, currentLecture(), added)
  if (sentence !== null) state.notify({ sentence })
}

const hasCodeOf = ({ document }: Store, { opening }: Row): boolean =>
  document?.protocol === opening?.document.protocol

async function rowsOnScreen(state: Store, here: Row | undefined): Promise<Row[] | string> {
  const [lesson, page] = [lessonOnScreen(state), pageOnScreen(state)]
  if (lesson && isOnPage(state) && !state.comparison) {
    const isSamePage =
      Object.keys(state.changes).length === 0 && here !== undefined && here.page === page
    if (isSamePage && hasCodeOf(state, here)) return [{ ...here, isSkipped: false }]
    const words = isSamePage ? here.words : []
    const rows = await readRows({ lessons: [{ ...lesson, ...(words[0] && { words }) }] })
    return [rows.find((row) => row.page === page) ?? rows.slice(0, 1)].flat()
  }
  const added = await partsOfScreensLink(state)
  return typeof added === 'string' ? added : readRows(added)
}

async function addSteps(
  store: StoreApi<Store>,
  steps: readonly AnnotatedStep[],
  here: Row | undefined,
  replaces = false,
): Promise<void> {
  const state = store.getState()
  const added = asNew(await rowsOfSteps(state, steps))
  const [first] = added
  if (!first?.step) return state.notify({ sentence: `Nothing was added. ${first?.problem}` })
  const says = steps.length > 1 ? `Added ${steps.length} pages.` : `Added “${first.title}”.`
  const insert = insertSteps(added, here?.key)
  const rows: RowEdit = replaces && here ? (all) => removeRow(here.key)(insert(all)) : insert
  await editLecture(store, { rows, shows: first.key, says })
}

/** Whether the row is a link to the run on screen, such as a Sandbox's, and has no note that would be lost with it. */
function isLinkToRun({ document, inputs }: Store, { page, opening, part }: Row): boolean {
  if (page !== null || part.note || !opening || !document || !inputs) return false
  return !opening.compare && !opening.isMap && isSameRun(document, opening.inputs, inputs)
}

/** Adds the pages of the explanation or the actions on screen, in place of a link to its run. Outside a lecture they become a new one, without the lesson. */
export async function addAllPages(store: StoreApi<Store>): Promise<void> {
  const state = store.getState()
  if (hasUnrunText(state)) return refuseUnrun(store)
  const steps = allSteps(state)
  const rows = await (state.lecture ? readRows(state.lecture) : rowsOfSteps(state, steps))
  const here = rowHere(state, rows)
  if (state.lecture || !rows[0]?.step)
    return addSteps(store, steps, here, here && hasCodeOf(state, here) && isLinkToRun(state, here))
  const title = rows[0].part.title
  await openOwnLecture(store, { title, lessons: runsOfRows(rows).map(partOfRun) })
  if (useLecture.getState().isSaved)
    state.notify({
      sentence: 'These pages are now a lecture. You will find it under Lectures in the gallery.',
    })
}

/** Inserts the page on screen after the selected row. */
export async function addWhatIsOnScreen(store: StoreApi<Store>): Promise<void> {
  const state = store.getState()
  if (hasUnrunText(state)) return refuseUnrun(store)
  const here = rowHere(state, await readRows(outlineHere(state)))
  if (isOwnStepHere(state))
    return addSteps(store, [stepOnScreen(state, drawnTimeline.get(store)?.range)], here)
  const found = await rowsOnScreen(state, here)
  if (typeof found === 'string') return state.notify({ sentence: found })
  const [first, ...others] = asNew(found)
  if (!first) return
  const rows = insertRows([first, ...others], here?.key)
  await editLecture(store, { rows, shows: first.key, says: `Added “${first.title}”.` })
}

export async function openLectureFile(
  store: StoreApi<Store>,
  { name, text }: Input,
): Promise<void> {
  const { notify } = store.getState()
  const read = readLecture(text)
  if (!read.ok)
    return notify({ sentence: `${name} cannot be opened: ${read.sentence.replace(/\.$/, '')}.` })
  const { title, lessons } = read.lecture
  if (lessons.length === 0) return notify({ sentence: `${name} is a lecture without any page.` })
  if (read.isForStudents) return store.getState().openLecture(atFirstPart({ title, lessons }))
  await receiveLecture(store, read.lecture, 'file', (lecture) => openOwnLecture(store, lecture))
}
