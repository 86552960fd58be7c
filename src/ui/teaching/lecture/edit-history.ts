/** The versions of a lecture to which Undo and Redo lead. Each tab has its own, and keeps them through a reload. */

import { create } from 'zustand'
import type { LectureContents } from '../../../sharing/links/lecture.ts'
import { recallOfLecture, rememberOfLecture } from '../../store/memory.ts'
import { isLecture, versionOf } from './stored-lecture.ts'

export type Direction = 'undo' | 'redo'

interface Version {
  readonly lecture: LectureContents
  /** The key of the row that was on screen when the edit was made. */
  readonly row: string | undefined
}

/** Both lists end with the nearest version. */
interface History extends Readonly<Record<Direction, readonly Version[]>> {
  /** Names the lecture and its version between the two lists. */
  readonly at: string
  readonly typing?: { readonly field: string; readonly time: number }
}

const NAME = 'edits'
const EMPTY: History = { undo: [], redo: [], at: '' }
/** After such a pause, further typing in the same field is another edit. */
const PAUSE_MS = 3000
/** For each list. The tab's storage must keep room for Sandboxes and for unsaved edits. */
const KEPT_CHARS_MAX = 400_000

export function recalledHistory(): History {
  try {
    const { undo, redo, at }: History = JSON.parse(recallOfLecture(NAME) ?? '')
    return [...undo, ...redo].every(({ lecture }) => isLecture(lecture))
      ? { undo, redo, at }
      : EMPTY
  } catch {
    return EMPTY
  }
}

export const useEdits = create<History>(recalledHistory)

function nearest(versions: readonly Version[]): Version[] {
  let chars = 0
  const tooFar = versions.findLastIndex((version) => {
    chars += JSON.stringify(version).length
    return chars > KEPT_CHARS_MAX
  })
  return versions.slice(tooFar + 1)
}

function setHistory(history: History): void {
  useEdits.setState(history, true)
  const { undo, redo, at } = history
  rememberOfLecture(NAME, JSON.stringify({ undo: nearest(undo), redo: nearest(redo), at }))
}

const nameOf = (lecture: LectureContents): string => `${lecture.id} ${versionOf(lecture)}`

/** Undo must not take back what another tab has done since, so the history holds only for its own version. */
export const historyOf = (
  lecture: LectureContents | undefined,
  history = useEdits.getState(),
): History => (lecture && history.at === nameOf(lecture) ? history : EMPTY)

/** `field` names the field that is being typed in. */
export function recordEdit(before: Version, after: LectureContents, field?: string): void {
  const [{ undo, typing }, time] = [historyOf(before.lecture), Date.now()]
  const continues = typing && typing.field === field && time - typing.time < PAUSE_MS
  setHistory({
    undo: continues ? undo : [...undo, before],
    redo: [],
    at: nameOf(after),
    ...(field !== undefined && { typing: { field, time } }),
  })
}

/** Moves through the history, and returns the version that is to replace `lecture`. Undefined if there is none. */
export function takeVersion(lecture: LectureContents, direction: Direction): Version | undefined {
  const history = historyOf(lecture)
  const [taken, other] = [
    history[direction].at(-1),
    direction === 'undo' ? 'redo' : 'undo',
  ] as const
  if (!taken) return undefined
  setHistory({
    ...EMPTY,
    [direction]: history[direction].slice(0, -1),
    [other]: [...history[other], { lecture, row: taken.row }],
    at: nameOf(taken.lecture),
  })
  return taken
}

/** A deleted lecture must not stay behind in the tab's storage. */
export function forgetEdits(lecture: LectureContents): void {
  if (historyOf(lecture) !== EMPTY) setHistory(EMPTY)
}
