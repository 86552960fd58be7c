import type { ReactElement, ReactNode } from 'react'
import { selectPath, shortCourse } from './path.ts'

/** Opens the hash `to` within the short course, without loading the page again. */
export function CourseLink({
  to,
  className,
  children,
}: {
  readonly to: string
  readonly className?: string
  readonly children: ReactNode
}): ReactElement {
  return (
    <a
      className={className}
      href={`?path=${shortCourse.id}${to}`}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return
        event.preventDefault()
        selectPath(shortCourse.id)
        location.hash = to
      }}
    >
      {children}
    </a>
  )
}
