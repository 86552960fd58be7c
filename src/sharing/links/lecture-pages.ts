/** Which pages the parts of a lecture show, and in which order. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { TAKEAWAY } from '../../scenario/document/story/pictures.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import type { LectureContents, LecturePart, OwnLecture } from './lecture.ts'
import type { LinkState } from './state.ts'

export const linkOfPart = ({ link }: LecturePart): string => link.join('')

/** Whether a link stands for one page, such as a Sandbox or an experiment, and not for the lesson in which it was made. */
export function isOwnPageLink(link: LinkState): boolean {
  const { inputs, view, challenge, practice, entersSandbox, demonstration, experiment } = link
  if (challenge !== undefined || practice) return false
  const isChanged = inputs.interventions.length > 0 || experiment !== undefined
  const isOtherPlace = entersSandbox || isByHand(inputs.parameters) || view.whatIf
  return Boolean(isChanged || isOtherPlace || demonstration || view.compare)
}

/** The place of a page in its lesson, or -1. A step that has been merged into another is at that one's place. */
export function positionOfPage({ story }: ScenarioDocument, page: string | undefined): number {
  if (page === TAKEAWAY) return story.length
  const own = story.findIndex(({ id }) => id === page)
  return own >= 0 ? own : story.findIndex(({ aliases }) => aliases?.some((id) => id === page))
}

/** The ids of a part's pages, skipped or not. An end that the lesson does not know is left open, so no page is lost. */
export function pagesOfPart(document: ScenarioDocument, { from, before }: LecturePart): string[] {
  const pages = [...document.story.map(({ id }) => id), TAKEAWAY]
  const end = positionOfPage(document, before)
  const start = Math.max(0, positionOfPage(document, from))
  // A part whose steps have all been merged into one of another part shows that one, and so keeps its words.
  return pages.slice(start, end < 0 ? undefined : Math.max(end, start + 1))
}

export const isSkippedIn = ({ isSkipped, skips }: LecturePart, page: string): boolean =>
  Boolean(isSkipped ?? skips?.includes(page))

export const shownPagesOf = (document: ScenarioDocument, part: LecturePart): string[] =>
  pagesOfPart(document, part).filter((page) => !isSkippedIn(part, page))

/** Says which of the pages that a part names are missing from its lesson. Empty if none is. */
export function missingPagesNotice(document: ScenarioDocument, part: LecturePart): string {
  const isKnown = (page: string): boolean =>
    page === TAKEAWAY || document.story.some(({ id }) => id === page)
  const ends = [part.from, part.before].filter((id) => id && positionOfPage(document, id) < 0)
  const missing = [...ends, ...(part.skips ?? []).filter((page) => !isKnown(page))]
  if (missing.length === 0) return ''
  const names = missing.map((id) => `“${id}”`).join(' or ')
  return `“${part.title}” has no step ${names}, so the lecture may show pages that it used to leave out.`
}

/** The index of the nearest part in this direction that is not skipped, or -1. */
export function adjacentPart({ lessons, index }: OwnLecture, direction: 1 | -1): number {
  return direction > 0
    ? lessons.findIndex(({ isSkipped }, i) => i > index && !isSkipped)
    : lessons.findLastIndex(({ isSkipped }, i) => i < index && !isSkipped)
}

export const atFirstPart = (lecture: LectureContents): OwnLecture => ({
  ...lecture,
  index: Math.max(0, adjacentPart({ ...lecture, index: -1 }, 1)),
})

const isDivided = ({ from, before }: LecturePart): boolean => (from ?? before) !== undefined

/** Whether two parts come from dividing one lesson. A lesson that was added twice counts twice. */
export const isSameLesson = (a: LecturePart, b: LecturePart): boolean =>
  a === b || (isDivided(a) && isDivided(b) && linkOfPart(a) === linkOfPart(b))
