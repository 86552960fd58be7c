/** The sentence by which the search has found a lesson, with a link to its place on the page of text. */
import type { ReactElement } from 'react'
import type { Prose } from '../../../scenario/document/story/lesson-prose.ts'
import { HAS_TEXT_PAGES } from '../text-page/text-link.tsx'

/** Makes the browser mark the sentence, and unfold its answer. A browser that cannot would also miss the anchor. */
function textDirective(text: string): string {
  // The page has a value of the run in place of each ellipsis.
  const [longest = ''] = text.split('…').sort((a, b) => b.length - a.length)
  const encoded = encodeURIComponent(longest.trim()).replaceAll('-', '%2D')
  return 'fragmentDirective' in document ? `:~:text=${encoded}` : ''
}

export function Quote({ id, text, anchor }: Prose & { readonly id: string }): ReactElement {
  return (
    <div className="search-quote">
      <blockquote>{text}</blockquote>
      {anchor ? null : <p>The lesson says this only with other parameters.</p>}
      {anchor && HAS_TEXT_PAGES ? (
        <a className="text-link" href={`lessons/${id}/#${anchor}${textDirective(text)}`}>
          Read this in the lesson’s text
        </a>
      ) : null}
    </div>
  )
}
