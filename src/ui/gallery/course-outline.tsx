/** The short course's lessons by name, and the button that starts or continues it. */
import type { ReactElement } from 'react'
import { SHORT_COURSE } from '../../registry/lectures.ts'
import { COURSE_END, courseLink } from '../store/links/plain-links.ts'
import { HAS_TEXT_PAGES } from '../text-page/text-link.tsx'
import { CourseLink } from './course-link.tsx'
import { courseLessons, isOfCourse, linkToOpening, placeToContinue } from './course-places.ts'
import { useProgress } from './progress.tsx'

/** Unless `isMain`, a student's way back to the last lesson stands above it, and comes first. */
export function CourseOutline({ isMain = false }: { readonly isMain?: boolean }): ReactElement {
  const all = useProgress((state) => state.all)
  const next = placeToContinue(all)
  const look = isMain || all.length === 0 ? 'btn solid' : 'btn line'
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
          <CourseLink className={look} to={next.link}>
            {all.some(isOfCourse) ? 'Continue' : 'Start'} the course
          </CourseLink>
        ) : null}
        <CourseLink to={courseLink(COURSE_END)}>Review the course</CourseLink>
        {HAS_TEXT_PAGES ? <a href="lessons/">All lessons as text</a> : null}
      </footer>
    </section>
  )
}
