/** The text of a step or an answer. Its keywords are bold, and have the colours of what they name in the picture. */
import { Fragment, type ReactElement } from 'react'
import { paragraphsOf } from '../../../base/marked-text.ts'
import { isolateRightToLeft } from '../../drawing/controls/bold.tsx'
import { termFinder } from '../../lesson/glossary/find-terms.ts'
import { withInks } from '../../lesson/glossary/keyword-pieces.ts'
import { inksHere } from '../../lesson/story/caption.tsx'
import type { At } from '../../teaching/share/handout-text.tsx'

const piecesOf = termFinder([])

/** The content policy allows no inline style, so each colour token is a class. */
export function Caption({ state, text }: At & { readonly text: string }): ReactElement[] {
  const inks = inksHere(state)
  return paragraphsOf(text).map((paragraph) => (
    <p key={paragraph}>
      {withInks(piecesOf(paragraph), inks).map(({ text: words, bold, ink }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of one text never move
        <Fragment key={i}>
          {bold || ink ? (
            <b className={ink}>{isolateRightToLeft(words)}</b>
          ) : (
            isolateRightToLeft(words)
          )}
        </Fragment>
      ))}
    </p>
  ))
}
