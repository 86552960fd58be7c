/** The short course's lessons by name, and the button that starts or continues it. */
import type { ReactElement } from 'react'
import { SHORT_COURSE } from '../../../scenario/registry/lectures.ts'
import { CourseLink } from '../../site/gallery/course-link.tsx'
import {
  courseLessons,
  isOfCourse,
  linkToOpening,
  placeToContinue,
} from '../../site/gallery/course-places.ts'
import { useProgress } from '../../site/gallery/progress.tsx'
import { HAS_TEXT_PAGES } from '../../site/text-page/text-link.tsx'
import { COURSE_END, courseLink } from '../../store/links/plain-links.ts'

export function CourseOutline(): ReactElement {
  const all = useProgress((state) => state.all)
  const next = placeToContinue(all)
  return (
    <section className="course">
      <header>
        <h2>{SHORT_COURSE.title}</h2>
        <p>Allow about {SHORT_COURSE.hours} hours, and more for practice and challenges.</p>
      </header>
      <ol>
        {courseLessons.map((entry) => (
          <li key={entry.id}>
            <CourseLink to={linkToOpening(entry)}>{entry.title}</CourseLink>
            {all.some(({ lesson, isFinished }) => lesson === entry.id && isFinished) ? (
              <span role="img" aria-label="finished">
                {' ✓'}
              </span>
            ) : null}
          </li>
        ))}
      </ol>
      <footer>
        {next.lesson ? (
          <CourseLink className="btn solid" to={next.link}>
            {all.some(isOfCourse) ? 'Continue' : 'Start'} the course
          </CourseLink>
        ) : null}
        <CourseLink to={courseLink(COURSE_END)}>Review the course</CourseLink>
        {HAS_TEXT_PAGES ? <a href="lessons/">All lessons as text</a> : null}
      </footer>
    </section>
  )
}
