import type { ReactElement } from 'react'
import { Glyph } from '../../drawing/theme/glyphs.tsx'
import { useApp } from '../../store/context.ts'
import { opensReading } from '../../store/links/plain-links.ts'
import { TextLink } from '../text-page/text-link.tsx'
import { cardsOf } from './library.ts'
import { useLinkedLesson } from './linked-lesson.ts'

/** Continues the frame of index.html until a screen has loaded. The first load must hold all that it draws. */
export function OpeningFrame({ name }: { readonly name?: string }): ReactElement {
  const [card] = cardsOf([useLinkedLesson(location.hash)])
  const isEmbedded = useApp((s) => s.embed)
  return (
    <div className="opening">
      <header className="opening-top">
        <Glyph name="i-mark" size={24} />
        <b>One Machine</b>
      </header>
      <p className="opening-status" role="status">
        Loading {name ?? (card ? `“${card.title}”` : 'the page')}…
      </p>
      {card ? (
        <p className="opening-reason">
          The picture appears once the simulator has arrived and has made this link’s run.
        </p>
      ) : null}
      {card && !isEmbedded && opensReading(location.hash) ? <TextLink id={card.id} /> : null}
    </div>
  )
}
