/** The last page of a lesson. */

import type { ReactElement } from 'react'
import { gallery } from '../../site/loading/library.ts'
import { useApp } from '../../store/context.ts'
import { courseLink, linkTo, linkToSandbox } from '../../store/links/plain-links.ts'
import { successorLabel } from '../../store/modes/left-pages.ts'
import { partBeside } from '../../store/story/lecture-part.ts'
import { pageText } from '../../store/story/page-text.ts'
import { Prose } from './prose.tsx'
import { Results } from './results.tsx'

export function Takeaway(): ReactElement {
  const takeaway = useApp((s) => s.document?.takeaway)
  const title = useApp((s) => pageText(s).title)
  const caption = useApp((s) => pageText(s).caption)
  const successor = useApp((s) => s.successor)
  const opening = useApp((s) => s.nextCoursePage)
  const sandbox = useApp((s) => (s.presenting || s.embed ? null : s.document?.takeaway?.sandbox))
  const inLecture = useApp((s) => (successorLabel(s) === 'Next' ? undefined : partBeside(s, 1)))
  return (
    <>
      <h2>{title}</h2>
      {takeaway ? <Prose text={caption} /> : <Results />}
      <LessonLink lead="Sandbox" id={sandbox} link={linkToSandbox} />
      <LessonLink
        lead="Next lesson"
        id={successor}
        link={opening ? () => courseLink(opening) : linkTo}
      />
      {inLecture ? <p className="told">Next lesson: {inLecture.title}</p> : null}
    </>
  )
}

export function LessonLink({
  lead,
  id,
  link = linkTo,
}: {
  readonly lead: string
  readonly id: string | null | undefined
  readonly link?: typeof linkToSandbox
}): ReactElement | null {
  const card = gallery.find((each) => each.id === id)
  return card ? (
    <p className="told">
      {lead}: <a href={link(card)}>{card.title}</a>
    </p>
  ) : null
}
