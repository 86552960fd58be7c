import type { ReactElement, ReactNode } from 'react'
import { useAppStore } from '../../store/context.ts'
import { linkTo } from '../../store/links/plain-links.ts'
import { courseLessons } from './course-places.ts'
import { selectPath, shortCourse } from './path.ts'

/** Opens the hash `to` within the short course, without loading the page again. A lesson opens as it does from its card. */
export function CourseLink({
  to,
  className,
  children,
}: {
  readonly to: string
  readonly className?: string
  readonly children: ReactNode
}): ReactElement {
  const store = useAppStore()
  const lesson = courseLessons.find((each) => linkTo(each) === to)
  return (
    <a
      className={className}
      href={`?path=${shortCourse.id}${to}`}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return
        event.preventDefault()
        selectPath(shortCourse.id)
        if (lesson) store.getState().open(lesson.id)
        else location.hash = to
      }}
    >
      {children}
    </a>
  )
}
