/** What a deck or a handout can be made of: the lesson on screen, or the lecture that it belongs to. */
import { lectures } from 'virtual:library'
import { type LectureContents, lecturePart } from '../../../share/lecture.ts'
import { isSameLesson } from '../../../share/lecture-pages.ts'
import { lessonsOf, usePath } from '../../gallery/path.ts'
import { cardsOf } from '../../loading/library.ts'
import type { AppState } from '../../store/app-state.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { isOwnPage, partHere } from '../../store/story/lecture-part.ts'

export interface DeckLecture extends LectureContents {
  /** The id of a lecture of the library. Null for a teacher's own. */
  readonly path: string | null
}

/** The teacher's own lecture, or else the selected one, or else the library's lecture that has this lesson. */
export function lectureHere({ lecture, document, authored }: AppState): DeckLecture | null {
  if (lecture)
    return { title: lecture.title || 'Untitled lecture', lessons: lecture.lessons, path: null }
  if (!document || authored) return null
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
