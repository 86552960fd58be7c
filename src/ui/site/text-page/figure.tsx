import type { ReactElement } from 'react'
import { LessonSvg } from '../../drawing/picture/lesson-svg.tsx'
import { wordsOf } from '../../drawing/picture/words/words.ts'
import { WordsHtml } from '../../drawing/picture/words/words-html.tsx'
import { linkOf } from '../../store/links/link.ts'
import { hasMotion } from '../../store/playback/story-playback.ts'
import type { Illustration, Picture } from './illustrations.ts'
import { narrowPicture } from './narrow-picture.ts'
import { markedLink } from './passage.ts'

/** The way from a lesson's page of text to the live page. */
export const SITE = '../../'

/** The picture is drawn for both widths, and the style sheet shows one. Without it, as in a reader view, the narrow one shows, which is legible at any width. */
export function Figure({ state, name, landing, picture, sameAs }: Illustration): ReactElement {
  const label = hasMotion(state) ? 'Run this' : 'Open this'
  const href = SITE + markedLink(linkOf(state), landing)
  const link = (
    <a className="run" href={href} aria-label={`${label}: ${name}`}>
      {label}
    </a>
  )
  if (!picture) return <p>{link}</p>
  if (sameAs)
    return (
      <p className="same-picture">
        See the picture of <a href={`#${sameAs.landing}`}>{sameAs.name}</a>. {link}
      </p>
    )
  return (
    <figure aria-label={`The picture of ${name}`}>
      <div className="narrow">
        <Drawing {...narrowPicture(picture)} />
      </div>
      <div className="wide" hidden>
        <Drawing {...picture} />
      </div>
      <details className="words">
        <summary>
          <h3>The picture in words</h3>
        </summary>
        <WordsHtml sections={wordsOf(picture.panels)} heading="h4" />
      </details>
      <figcaption>
        <span className="on-paper">The picture of {name}. </span>
        {link}
      </figcaption>
    </figure>
  )
}

/** A still picture cannot show the order of its messages by moving, so numbers that found no room on the arrows stand below it. */
function Drawing({ runs, panels, size }: Picture): ReactElement {
  const orders = panels.flatMap(({ sketch: { order }, comparedRun }) =>
    order && !order.isWritten ? { ...order, title: runs[comparedRun - 1]?.title } : [],
  )
  return (
    <>
      {/* The words stand for the drawing, whose parts would be read in the order in which they are painted. */}
      <div role="img" aria-label="A diagram, whose words follow">
        <LessonSvg runs={runs} size={size} />
      </div>
      {orders.map(({ title, messages }) => (
        <p className="order" key={title ?? ''}>
          <b>{runs.length > 1 ? title : 'In order'}:</b>{' '}
          {messages.map((text) => text.replace(' ', '\u00a0')).join('; ')}.
        </p>
      ))}
    </>
  )
}
