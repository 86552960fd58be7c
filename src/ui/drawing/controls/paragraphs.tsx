import type { ReactElement } from 'react'
import { paragraphsOf } from '../../../base/marked-text.ts'
import { directionOf } from '../../../base/text-direction.ts'
import { Bold } from './bold.tsx'

/** An author's text, whose placeholders have been filled. */
export function Paragraphs({ text }: { readonly text: string }): ReactElement[] {
  return paragraphsOf(text).map((paragraph, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a text may repeat a paragraph
    <p key={`${i} ${paragraph}`} dir={directionOf(paragraph)}>
      <Bold text={paragraph} />
    </p>
  ))
}
