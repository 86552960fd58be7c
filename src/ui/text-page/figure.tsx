import type { ReactElement } from 'react'
import { legibleSize } from '../picture/legible-height.ts'
import { LessonSvg } from '../picture/lesson-svg.tsx'
import { sceneOf } from '../picture/scene.ts'
import { wordsOf } from '../picture/words/words.ts'
import { WordsHtml } from '../picture/words/words-html.tsx'
import { linkOf } from '../store/links/link.ts'
import { type Illustration, WIDE } from './illustrations.ts'

/** The way from a lesson's page of text to the live page. */
export const SITE = '../../'
/** The room that the live page has on a phone. A picture grows taller if it needs to. */
const NARROW = { width: 390, height: 328 }
/** A Timeline or a Wire takes the height that it is given. */
const NARROW_CHART = { ...NARROW, height: NARROW.height + 160, extra: 160 }

/** The picture is drawn for both widths, and the style sheet shows one. Without it, the wide one shows. */
export function Figure({ state, name, runs, sameAs }: Illustration): ReactElement {
  const link = (
    <a className="run" href={SITE + linkOf(state)} aria-label={`Run this: ${name}`}>
      Run this
    </a>
  )
  // The words stand for the drawing, whose parts would be read in the order in which they are painted.
  const image = { role: 'img', 'aria-label': 'A diagram, whose words follow' }
  return sameAs ? (
    <p className="same-picture">
      See the picture of <a href={`#${sameAs.anchor}`}>{sameAs.name}</a>. {link}
    </p>
  ) : (
    <figure aria-label={`The picture of ${name}`}>
      <div className="narrow" hidden {...image}>
        <LessonSvg runs={runs} size={runs[0]?.chart ? NARROW_CHART : legibleSize(runs, NARROW)} />
      </div>
      <div className="wide" {...image}>
        <LessonSvg runs={runs} size={WIDE} />
      </div>
      <details className="words">
        <summary>
          <h3>The picture in words</h3>
        </summary>
        <WordsHtml sections={wordsOf(sceneOf(runs, undefined, WIDE))} heading="h4" />
      </details>
      <figcaption>{link}</figcaption>
    </figure>
  )
}
