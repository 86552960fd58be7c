/** Applies an edit to the stored lecture, and keeps the screen on its page. Every edit can be undone. */

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import { MAY_BE_NEWER } from '../../../scenario/document/refusal.ts'
import { type LectureContents, PARTS_MAX } from '../../../sharing/links/lecture.ts'
import { atFirstPart } from '../../../sharing/links/lecture-pages.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import { leaveAnswer } from '../../store/modes/answer.ts'
import { isLeftPage } from '../../store/modes/bookmark.ts'
import { isKeptWork, moveWork } from '../../store/modes/kept-work.ts'
import { newId } from '../../store/new-id.ts'
import { syncQuestion } from '../../store/story/questions.ts'
import { type Direction, forgetEdits, recordEdit, takeVersion } from './edit-history.ts'
import { partOfRun, type Row, readRows, runsOfRows, shownRows } from './outline.ts'
import { openPageOf, outlineHere, rowHere, showRow } from './outline-here.ts'
import { withStepsStored } from './own-steps.ts'
import { hasStepsOf, replaceSteps } from './replace-steps.ts'
import type { RowEdit } from './row-edits.ts'
import {
  deleteLecture,
  freeTitle,
  type KeptLecture,
  keepLecture,
  LECTURES,
  NOT_STORED,
  storedLecture,
  storedLectures,
  useLecture,
  versionOf,
} from './stored-lecture.ts'

export const TOO_MANY_PARTS = `A lecture has at most ${PARTS_MAX} parts. Each lesson is one, and moving or inserting a page divides it.`

export interface Edit {
  /** What was done, as a sentence for a screen reader. Empty for typing. */
  readonly says: string
  readonly rows?: RowEdit
  readonly title?: string
  /** The key of the row that is on screen afterwards, if that is a new one. */
  readonly shows?: string
  /** Names the field that is being typed in. One Undo takes back all that was typed there without a pause. */
  readonly field?: string
}

/** The versions that were the stored ones while this page showed them. A link to any other has come from elsewhere. */
const shownVersions = new Set<string>()

/** An edit waits for the one before it, which may be loading a lesson. */
let queue: Promise<unknown> = Promise.resolve()

function inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
  const result = queue.then(work)
  queue = result.catch(() => undefined)
  return result
}

function afterKeeping(store: StoreApi<Store>, kept: KeptLecture): KeptLecture {
  shownVersions.add(versionOf(kept))
  if (!useLecture.getState().isSaved) store.getState().notify({ sentence: NOT_STORED })
  return kept
}

/** Stores a lecture, and tells the user if the browser refuses. */
export function save(
  store: StoreApi<Store>,
  lecture: LectureContents,
  former?: LectureContents,
): KeptLecture {
  return afterKeeping(store, keepLecture(lecture, former))
}

/** Puts another version of the lecture on screen. `rows` are its own. If the page on screen has gone, the nearest opens. */
async function follow(
  store: StoreApi<Store>,
  lecture: LectureContents,
  rows: readonly Row[],
  shows?: string,
): Promise<void> {
  const former = await readRows(outlineHere(store.getState()))
  const here = rowHere(store.getState(), former)
  const same = rows.find(({ key }) => key === (shows ?? here?.key))
  const row = same ?? rows[Math.min(here ? former.indexOf(here) : 0, rows.length - 1)]
  const index = row?.index ?? 0
  // Such a bookmark would bring the earlier version back.
  store.setState(({ bookmarks }) => ({
    bookmarks: bookmarks.filter((each) => !isLeftPage(each) || isKeptWork(each)),
  }))
  const hasOtherSteps = same?.page && (shows ? same.step : !hasStepsOf(store.getState(), same))
  if (same && hasOtherSteps && replaceSteps(store, { ...lecture, index }, same, here)) return
  if (same && !hasOtherSteps) {
    // The page may have gained or lost its question, and an answer belongs to the wording that was asked.
    const isReworded = !dequal(here?.words, same.words)
    if (isReworded) leaveAnswer(store)
    store.setState({ lecture: { ...lecture, index }, ...(isReworded && { openQuestion: null }) })
    return syncQuestion(store)
  }
  // What was tried on screen is kept if it has just been added.
  if (shows)
    await store
      .getState()
      .openLecture({ ...lecture, index }, row?.page ? { page: row.page } : 'first')
  else await openPageOf(store, { ...lecture, index }, row?.page)
  // A part that cannot be opened leaves the removed page on screen, but must not keep it in the outline.
  if (store.getState().lecture?.lessons !== lecture.lessons)
    store.setState({ lecture: { ...lecture, index } })
}

async function apply(store: StoreApi<Store>, edit: Edit): Promise<string | null> {
  const shown = outlineHere(store.getState())
  const stored = storedLecture(shown.id)
  const before = stored ?? {
    id: shown.id ?? newId(),
    title: freeTitle(shown.title, shown.id === undefined ? 'copy' : ''),
    lessons: shown.lessons,
  }
  const read = await readRows(before)
  const here = rowHere(store.getState(), read)
  const runs = runsOfRows(withStepsStored(edit.rows?.(read) ?? read))
  if (runs.length > PARTS_MAX) return TOO_MANY_PARTS
  if (shownRows(runs.flat()).length === 0) return 'A lecture needs one page that is not skipped.'
  const edited = { ...before, title: edit.title ?? before.title, lessons: runs.map(partOfRun) }
  if (stored && dequal(edited, stored)) return null
  const reread = await readRows(edited)
  const broken = reread.find((row) => !row.opening && runs[row.index]?.[0]?.opening)
  if (broken) return `The edit cannot be stored. ${broken.problem.replace(MAY_BE_NEWER, '').trim()}`
  // Another tab may have stored an edit while the lessons were loading.
  const kept = afterKeeping(store, LECTURES.keepEdit(edited, stored))
  const rows = runs.flatMap((run, index) => {
    const { opening = null } = reread.find((row) => row.index === index) ?? {}
    return run.map((row) => ({ ...row, index, opening }))
  })
  recordEdit({ lecture: { ...before, id: kept.id }, row: here?.key }, kept, edit.field)
  if (!stored) moveWork(store, shown, before)
  await follow(store, kept, rows, edit.shows)
  store.setState({ announcement: edit.says })
  if (kept.id !== stored?.id && useLecture.getState().isSaved)
    store.getState().notify({
      sentence: 'This is now your own copy. You will find it under Lectures in the gallery.',
    })
  return null
}

/** A teacher's copy from another browser keeps its id and its title, so that it is recognised when it is taken back. */
export const editingLabel = ({ lecture }: AppState): string =>
  lecture?.id === undefined ? 'Edit a copy' : 'Edit in this browser'

/** The first edit of the library's outline, or of somebody else's, makes a copy. Returns why the edit was refused, or null. */
export const tryEdit = (store: StoreApi<Store>, edit: Edit): Promise<string | null> =>
  inTurn(() => apply(store, edit))

export async function editLecture(store: StoreApi<Store>, edit: Edit): Promise<void> {
  const sentence = await tryEdit(store, edit)
  if (sentence !== null) store.getState().notify({ sentence })
}

/** It turns to the page on which the edit was made, because changed words cannot be seen from any other. */
export const undoOrRedo = (store: StoreApi<Store>, direction: Direction): Promise<void> =>
  inTurn(async () => {
    const stored = storedLecture(store.getState().lecture?.id)
    const taken = stored && takeVersion(stored, direction)
    if (!taken) return store.setState({ announcement: `There is nothing to ${direction}.` })
    const kept = save(store, taken.lecture)
    const rows = await readRows(kept)
    await follow(store, kept, rows)
    const row = rows.find(({ key }) => key === taken.row)
    if (row?.opening && row !== rowHere(store.getState(), rows)) await showRow(store, row)
    const announcement = direction === 'undo' ? 'The last edit is undone.' : 'The edit is redone.'
    store.setState({ announcement })
  })

type Source = 'link' | 'file'
type Show = (lecture: LectureContents) => Promise<void>

/** Stores a lecture from elsewhere under a new id and a title of its own. */
const keepCopy = (store: StoreApi<Store>, lecture: LectureContents, source: Source): KeptLecture =>
  save(
    store,
    { ...lecture, id: newId(), title: freeTitle(lecture.title, `from the ${source}`) },
    lecture,
  )

/**
 * Shows a teacher's copy that a link or a file has brought. An earlier version of a stored lecture gives way to that
 * lecture. One with edits that the storage lacks is kept beside it, and overwrites it only if the user then asks for that.
 */
export async function receiveLecture(
  store: StoreApi<Store>,
  lecture: LectureContents,
  source: Source,
  show: Show,
): Promise<void> {
  const tell = (sentence: string, label: string, run: () => Promise<void>): void =>
    store.getState().notify({
      sentence: useLecture.getState().isSaved ? sentence : `${sentence} ${NOT_STORED}`,
      action: { label, run },
    })
  const [latest, known] = [LECTURES.latestOf(lecture), storedLecture(lecture.id)]
  if (latest) {
    const isFamiliar = source === 'link' && shownVersions.has(versionOf(lecture))
    await show(latest)
    if (isFamiliar || dequal(latest.lessons, lecture.lessons)) return
    return tell(
      `The ${source} has an earlier version of “${latest.title || 'Untitled'}”. This is the latest one.`,
      `Open the ${source}’s as a copy`,
      () => openOwnLecture(store, keepCopy(store, lecture, source)),
    )
  }
  if (!known) return show(lecture)
  const copy = keepCopy(store, lecture, source)
  await show(copy)
  tell(
    `This browser has another version of “${known.title || 'Untitled'}”. Both are kept.`,
    `Replace it with the ${source}’s`,
    async () => {
      const { lessons } = storedLecture(copy.id) ?? copy
      const replacement = { ...known, title: lecture.title, lessons }
      deleteLecture(copy.id)
      recordEdit({ lecture: storedLecture(known.id) ?? known, row: undefined }, replacement)
      await openOwnLecture(store, replacement, copy)
      if (useLecture.getState().isSaved)
        store.getState().notify({
          sentence: `This is now the ${source}’s version. Undo in the outline brings the other back.`,
        })
    },
  )
}

/** Brings the lecture on screen and the storage together, after another tab has changed it or an address has opened it. */
export const followStorage = (store: StoreApi<Store>): Promise<void> =>
  inTurn(async () => {
    const { lecture, presenting, screen } = store.getState()
    const stored = storedLecture(lecture?.id)
    if (!lecture || !stored || presenting || screen !== 'scenario') return
    if (dequal({ ...stored, index: lecture.index }, lecture))
      return void shownVersions.add(versionOf(stored))
    await receiveLecture(store, lecture, 'link', async (latest) =>
      follow(store, latest, await readRows(latest)),
    )
  })

/** Opens a lecture with its outline, and stores it unless it is stored already. */
export async function openOwnLecture(
  store: StoreApi<Store>,
  lecture: LectureContents,
  former?: LectureContents,
  index?: number,
): Promise<void> {
  const isNew = !storedLectures().some((each) =>
    each.id === undefined ? dequal(each, former ?? lecture) : each.id === lecture.id,
  )
  const title = isNew ? freeTitle(lecture.title) : lecture.title
  const kept = save(store, { ...lecture, title }, former ?? lecture)
  const rows = await readRows(kept)
  // The outline needs a page beside it, so a part that cannot be opened is passed over.
  const first =
    shownRows(rows).find(({ opening }) => opening) ?? rows.find(({ opening }) => opening)
  store.setState({ showsOutline: true, dialog: null })
  await store
    .getState()
    .openLecture({ ...kept, index: index ?? first?.index ?? atFirstPart(kept).index })
  if (!useLecture.getState().isSaved) store.getState().notify({ sentence: NOT_STORED })
}

export function deleteLectureHere(store: StoreApi<Store>): void {
  const { lecture, gallery, notify } = store.getState()
  const stored = storedLecture(lecture?.id)
  if (!stored) return
  const restore = deleteLecture(stored.id)
  const undo = (): Promise<void> => {
    restore()
    return openOwnLecture(store, stored)
  }
  forgetEdits(stored)
  store.setState({ showsOutline: null })
  gallery()
  notify({
    sentence: `The lecture “${stored.title || 'Untitled'}” is deleted.`,
    action: { label: 'Undo', run: undo },
  })
}
