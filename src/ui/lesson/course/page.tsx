/** What the course's pages share: a heading that takes the focus, and a foot with Back and the way on. */
import { type ReactElement, type ReactNode, useLayoutEffect, useRef } from 'react'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { shortCourse } from '../../site/gallery/path.ts'
import { courseLink, linkToStep } from '../../store/links/plain-links.ts'

export function CoursePage({
  place,
  title,
  children,
}: {
  readonly place?: string
  readonly title: string
  readonly children: ReactNode
}): ReactElement {
  const heading = useRef<HTMLHeadingElement>(null)
  useLayoutEffect(() => {
    scrollTo({ top: 0 })
    heading.current?.focus({ preventScroll: true })
  }, [])
  return (
    <main>
      {place ? (
        <a className="course-place" href={courseLink()}>
          {shortCourse.title}: {place}
        </a>
      ) : null}
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      {children}
    </main>
  )
}

export function Foot({
  previous,
  children,
}: {
  readonly previous: GalleryEntry
  readonly children: ReactNode
}): ReactElement {
  return (
    <div className="course-foot">
      <a className="btn line" href={linkToStep(previous, TAKEAWAY)}>
        Back
      </a>
      {children}
    </div>
  )
}
