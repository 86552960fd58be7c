/** What a deck or a handout can be made of: the lesson on screen, or the lecture that it belongs to. */
import { lectures } from 'virtual:library'
import {
  type LectureContents,
  type LecturePart,
  lecturePart,
} from '../../../../sharing/links/lecture.ts'
import { isSameLesson } from '../../../../sharing/links/lecture-pages.ts'
import { lessonsOf, usePath } from '../../../site/gallery/path.ts'
import { cardsOf } from '../../../site/loading/library.ts'
import type { AppState } from '../../../store/app-state.ts'
import { linkTo } from '../../../store/links/plain-links.ts'
import { decodedPart, isOwnPage, partHere } from '../../../store/story/lecture-part.ts'

export interface DeckLecture extends LectureContents {
  /** The id of a lecture of the library. Null for a teacher's own. */
  readonly path: string | null
}

/** The teacher's own lecture, or else the selected one, or else the library's lecture that has this lesson. */
export function lectureHere({
  lecture,
  document,
  authored,
  ownScenario,
}: AppState): DeckLecture | null {
  if (lecture)
    return { title: lecture.title || 'Untitled lecture', lessons: lecture.lessons, path: null }
  if (!document || authored || ownScenario) return null
  const found = [usePath.getState(), ...lectures].find(
    (path) => path && lessonsOf(path).includes(document.id),
  )
  if (!found) return null
  const lessons = cardsOf(lessonsOf(found)).map((card) => lecturePart(card.title, linkTo(card)))
  return { title: found.title, lessons, path: found.id }
}

/** The lesson on screen as its lecture has changed it. Null if no lecture has. */
export function editedLessonHere(state: AppState): LectureContents | null {
  const here = partHere(state)
  if (!state.lecture || !here || isOwnPage(here) || state.challenge) return null
  const { title, link, ...changes } = here
  const lessons = state.lecture.lessons.filter((part) => isSameLesson(part, here))
  const isShown = lessons.some(({ isSkipped }) => !isSkipped)
  return isShown && Object.keys(changes).length > 0 ? { title, lessons } : null
}

/** Whether the lecturer has made it, as opposed to a lesson of the library or a round of practice. */
function isMadeByLecturer(part: LecturePart): boolean {
  const link = decodedPart(part)
  return isOwnPage(part) || Boolean(link?.annotation ?? link?.challenge)
}

const scenarioOf = (part: LecturePart): string | undefined => decodedPart(part)?.inputs.scenario

/** A lesson's parts, with the pages that stand between them, and those of its scenario that the lecturer has put after it. */
function partsWithOwnPages(all: readonly LecturePart[], lesson: LecturePart): LecturePart[] {
  const isOfLesson = (part: LecturePart): boolean => isSameLesson(part, lesson)
  const hasScenario = (part: LecturePart): boolean => scenarioOf(part) === scenarioOf(lesson)
  const [first, last] = [all.findIndex(isOfLesson), all.findLastIndex(isOfLesson)]
  const end = all.findIndex((part, i) => i > last && !(isMadeByLecturer(part) && hasScenario(part)))
  return all
    .slice(first, end < 0 ? undefined : end)
    .filter((part) => isMadeByLecturer(part) || hasScenario(part))
}

/** What the slides and the handout of the lesson on screen are made of. Null if no lecture has changed that lesson. */
export function lessonWithOwnPages(state: AppState): LectureContents | null {
  const [all, here] = [state.lecture?.lessons ?? [], partHere(state)]
  if (!here) return null
  const lesson = isMadeByLecturer(here)
    ? all.find((part) => !isMadeByLecturer(part) && partsWithOwnPages(all, part).includes(here))
    : here
  const lessons = partsWithOwnPages(all, lesson ?? here)
  const isWhole = lessons.length > 1 && lessons.some(({ isSkipped }) => !isSkipped)
  if (!isWhole || (!lesson && (isOwnPage(here) || state.challenge))) return editedLessonHere(state)
  return { title: (lesson ?? here).title, lessons }
}
