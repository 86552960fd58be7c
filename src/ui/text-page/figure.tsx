import type { ReactElement } from 'react'
import { legibleSize } from '../picture/legible-height.ts'
import { LessonSvg } from '../picture/lesson-svg.tsx'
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
  return sameAs ? (
    <p className="same-picture">
      See the picture of <a href={`#${sameAs.anchor}`}>{sameAs.name}</a>. {link}
    </p>
  ) : (
    <figure aria-label={`The picture of ${name}`}>
      <div className="narrow" hidden>
        <LessonSvg runs={runs} size={runs[0]?.chart ? NARROW_CHART : legibleSize(runs, NARROW)} />
      </div>
      <div className="wide">
        <LessonSvg runs={runs} size={WIDE} />
      </div>
      <figcaption>{link}</figcaption>
    </figure>
  )
}
