/** What a deck can be made of: the lesson on screen, or the lecture that it belongs to. */
import { lectures } from 'virtual:library'
import type { OwnLecture } from '../../../share/lecture.ts'
import { lessonsOf, usePath } from '../../gallery/path.ts'
import { cardsOf } from '../../loading/library.ts'
import type { AppState } from '../../store/app-state.ts'
import { linkTo } from '../../store/links/plain-links.ts'

export interface DeckLecture {
  readonly title: string
  readonly lessons: readonly { readonly title: string; readonly link: string }[]
  /** The id of a lecture of the library. Null for a teacher's own. */
  readonly path: string | null
  readonly own?: OwnLecture
}

/** The teacher's own lecture, or else the selected one, or else the library's lecture that has this lesson. */
export function lectureHere({ lecture, document, authored }: AppState): DeckLecture | null {
  if (lecture) {
    const lessons = lecture.lessons.map(({ title, link }) => ({ title, link: link.join('') }))
    return { title: lecture.title || 'Untitled lecture', lessons, path: null, own: lecture }
  }
  if (!document || authored) return null
  const found = [usePath.getState(), ...lectures].find(
    (path) => path && lessonsOf(path).includes(document.id),
  )
  if (!found) return null
  const cards = cardsOf(lessonsOf(found))
  const lessons = cards.map((card) => ({ title: card.title, link: linkTo(card) }))
  return { title: found.title, lessons, path: found.id }
}
