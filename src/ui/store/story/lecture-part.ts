/** The part of a teacher's lecture that is on screen, and the pages that it shows. */

import { cached } from '../../../base/cached.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { LectureContents, LecturePart } from '../../../sharing/links/lecture.ts'
import {
  adjacentPart,
  isOwnPageLink,
  isSameLesson,
  linkOfPart,
  shownPagesOf,
} from '../../../sharing/links/lecture-pages.ts'
import { decodeWith } from '../../../sharing/links/link-text.ts'
import type { LinkState } from '../../../sharing/links/state.ts'
import type { AppState } from '../app-state.ts'
import { loadedCarrier } from '../links/carrier.ts'

export type InLecture = Partial<Pick<AppState, 'document' | 'lecture' | 'annotation' | 'base'>>

/** Null if the link is damaged. */
export const decodedPart = cached((part: LecturePart): LinkState | null => {
  const decoded = decodeWith(loadedCarrier(), linkOfPart(part), 'anybody')
  return decoded?.ok ? decoded.state : null
})

export function isOwnPage(part: LecturePart | undefined): boolean {
  const link = part && decodedPart(part)
  return Boolean(link && isOwnPageLink(link))
}

/** Undefined also if the user has gone on from the part's lesson to something else, such as a round of practice. */
export function partHere(state: InLecture): LecturePart | undefined {
  const { lecture, document, annotation, base } = state
  const part = lecture?.lessons[lecture.index]
  const link = part && decodedPart(part)
  if (!link || link.inputs.scenario !== document?.id || (base && !annotation)) return undefined
  return Boolean(link.annotation) === Boolean(annotation) ? part : undefined
}

export const isOnOwnPage = (state: InLecture): boolean => isOwnPage(partHere(state))

/** An own page does not bring its lesson along. */
const shownPages = cached((part: LecturePart) =>
  cached(
    (document: ScenarioDocument) => new Set(isOwnPage(part) ? [] : shownPagesOf(document, part)),
  ),
)

/** Whether Next and Back stop at this step, or at `TAKEAWAY`, before they leave the part on screen. */
export function showsPage(state: InLecture, page: string | undefined): boolean {
  const part = partHere(state)
  return !part || !state.document || shownPages(part)(state.document).has(page ?? '')
}

/** The part to which Next or Back leads from the one on screen. */
export const partBeside = ({ lecture }: InLecture, direction: 1 | -1): LecturePart | undefined =>
  lecture?.lessons[adjacentPart(lecture, direction)]

/** The first shown part of each lesson. An own page or a lecturer's own steps count as one, unless they stand within another. */
export const lessonStarts = cached((lessons: LectureContents['lessons']): LecturePart[] => {
  const shown = lessons.filter(({ isSkipped }) => !isSkipped)
  const isWithin = (i: number): boolean =>
    shown
      .slice(0, i)
      .some((before) => shown.slice(i + 1).some((after) => isSameLesson(before, after)))
  return shown.filter(
    (part, i) =>
      shown.findIndex((other) => isSameLesson(other, part)) === i &&
      !((isOwnPage(part) || decodedPart(part)?.annotation) && isWithin(i)),
  )
})

/** The place of the lesson on screen among the lecture's lessons. Null if it does not count as one. */
export function lessonPlace({ lecture }: InLecture): { index: number; length: number } | null {
  const here = lecture?.lessons[lecture.index]
  const starts = lecture ? lessonStarts(lecture.lessons) : []
  const index = starts.findIndex((part) => here && isSameLesson(part, here))
  return index < 0 ? null : { index, length: starts.length }
}
