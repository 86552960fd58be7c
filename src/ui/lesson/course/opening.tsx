/** The page that says why a lesson comes next. */
import { type ReactElement, useLayoutEffect } from 'react'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { ScenarioLink } from '../../site/gallery/cards.tsx'
import { courseLessons } from '../../site/gallery/course-places.ts'
import { CoursePage, Foot } from './page.tsx'
import type { LessonOpening } from './thread.ts'

const HEADINGS = [
  ['soFar', 'So far'],
  ['problem', 'The problem'],
  ['background', 'What to know first'],
] as const

/** As in a lesson, Page Down and Page Up turn the page, once they have nothing left to scroll. */
function turnPage({ key, repeat, defaultPrevented, ctrlKey }: KeyboardEvent): void {
  if (repeat || defaultPrevented || ctrlKey || document.querySelector('dialog[open]')) return
  const [back, begin] = document.querySelectorAll<HTMLElement>('.course-foot a')
  const below = document.documentElement.scrollHeight - innerHeight - scrollY
  if (key === 'PageDown' && below <= 1) begin?.click()
  if (key === 'PageUp' && scrollY <= 1) back?.click()
}

export function Opening({
  lesson,
  previous,
  words,
}: {
  readonly lesson: GalleryEntry
  readonly previous: GalleryEntry
  readonly words: LessonOpening
}): ReactElement {
  // The keys must work as soon as the heading has the focus.
  useLayoutEffect(() => {
    addEventListener('keydown', turnPage)
    return () => removeEventListener('keydown', turnPage)
  }, [])
  const place = `lesson ${courseLessons.indexOf(lesson) + 1} of ${courseLessons.length}`
  return (
    <CoursePage place={place} title={lesson.title}>
      {HEADINGS.map(([part, heading]) => (
        <section key={part} className="course-part">
          <h2>{heading}</h2>
          <p>
            <Bold text={words[part]} />
          </p>
        </section>
      ))}
      <Foot previous={previous}>
        <ScenarioLink entry={lesson} place="begin" className="btn solid">
          Begin
        </ScenarioLink>
      </Foot>
    </CoursePage>
  )
}
