/** Finds the lessons of other lectures that belong to a lecture's subject. */
import { AREAS } from './topics.ts'

const RELATED_MAX = 8

/** First those that have a part of its title in their title or as a search term, then those that share a syllabus topic with it. */
export function relatedLessons(
  title: string,
  own: readonly string[],
  lessons: readonly {
    readonly id: string
    readonly title: string
    readonly terms: readonly string[]
  }[],
): string[] {
  const subjects = title.toLowerCase().split(/, | and /)
  const named = lessons.filter((lesson) =>
    [...lesson.title.split(' '), ...lesson.terms].some((term) =>
      subjects.includes(term.toLowerCase()),
    ),
  )
  const shared = AREAS.flatMap(({ topics }) => topics).flatMap((topic) =>
    topic.lessons.some((id) => own.includes(id)) ? topic.lessons : [],
  )
  const all = new Set([...named.map(({ id }) => id), ...shared])
  return [...all].filter((id) => !own.includes(id)).slice(0, RELATED_MAX)
}
