/** Where the short course's list and buttons lead. */
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { COURSE_END, courseLink, linkTo, linkToStep } from '../../store/links/plain-links.ts'
import type { LessonProgress } from '../../store/progress.ts'
import { cardsOf } from '../loading/library.ts'
import { lessonsOf, shortCourse } from './path.ts'

export const courseLessons: readonly GalleryEntry[] = cardsOf(lessonsOf(shortCourse))

export const isOfCourse = ({ lesson }: LessonProgress): boolean =>
  lessonsOf(shortCourse).includes(lesson)

/** The first lesson has no opening page. */
export const linkToOpening = (lesson: GalleryEntry): string =>
  lesson === courseLessons[0] ? linkTo(lesson) : courseLink(lesson.id)

/** The step that was read last, or else the next unfinished lesson. After them all comes the ending, which has no `lesson`. */
export function placeToContinue(all: readonly LessonProgress[]): {
  readonly lesson?: GalleryEntry
  readonly link: string
} {
  const last = all.find(isOfCourse)
  const from = last ? courseLessons.findIndex(({ id }) => id === last.lesson) : 0
  for (const lesson of [...courseLessons.slice(from), ...courseLessons.slice(0, from)]) {
    const progress = all.find((each) => each.lesson === lesson.id)
    if (progress?.isFinished && !(progress === last && progress.step)) continue
    const link = progress?.step ? linkToStep(lesson, progress.step) : linkToOpening(lesson)
    return { lesson, link }
  }
  return { link: courseLink(COURSE_END) }
}
