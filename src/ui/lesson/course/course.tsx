/** The short course's own pages: its list of lessons, their openings and its ending. */
import { type ReactElement, useLayoutEffect } from 'react'
import { Home } from '../../site/chrome/home.tsx'
import { courseLessons } from '../../site/gallery/course-places.ts'
import { selectPath, shortCourse } from '../../site/gallery/path.ts'
import { useStoredProgress } from '../../site/gallery/progress.tsx'
import { part } from '../../site/loading/part.tsx'
import { useApp } from '../../store/context.ts'
import { COURSE_END } from '../../store/links/plain-links.ts'
import { Opening } from './opening.tsx'
import { CourseOutline } from './outline.tsx'
import { CoursePage } from './page.tsx'
import { OPENINGS } from './thread.ts'
import './course.css'

const Ending = part(
  () => import('./ending.tsx').then((module) => module.loadEnding()),
  <main aria-busy="true">Loading…</main>,
)

export function Course(): ReactElement {
  const page = useApp((s) => s.coursePage)
  return (
    <div className="course-screen">
      <header className="top">
        <Home />
      </header>
      <Content key={page} page={page} />
    </div>
  )
}

function Content({ page }: { readonly page: string }): ReactElement {
  useLayoutEffect(() => selectPath(shortCourse.id), [])
  useStoredProgress()
  if (page === COURSE_END) return <Ending />
  const index = courseLessons.findIndex(({ id }) => id === page)
  const [previous, lesson, words] = [courseLessons[index - 1], courseLessons[index], OPENINGS[page]]
  if (previous && lesson && words)
    return <Opening lesson={lesson} previous={previous} words={words} />
  return (
    <CoursePage title="All twelve lessons">
      {page === '' || lesson ? null : <p>The course has no such page. Choose a lesson below.</p>}
      <CourseOutline />
    </CoursePage>
  )
}
