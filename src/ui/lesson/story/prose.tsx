/** Story text, with this run's values and links to the glossary. */

import type { ReactElement } from 'react'
import { filledText } from '../../../analysis/story/placeholders.ts'
import { paragraphsOf } from '../../../base/marked-text.ts'
import { directionOf } from '../../../base/text-direction.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { figuresOfRun } from '../../store/story/page-text.ts'
import { GlossaryText } from '../glossary/glossary-text.tsx'
import type { Inks } from '../glossary/keyword-pieces.ts'

interface Props {
  readonly text: string
  readonly inks?: Inks | undefined
  /** Whether the text waits for its tied event, or tells the latest one. */
  readonly tie?: 'ahead' | 'current' | undefined
  /** Selects the run whose values it has, if that may not be the one on screen. */
  readonly runOf?: (state: AppState) => AppState['run']
}

export function Prose({ text, inks, tie, runOf }: Props): ReactElement | null {
  const document = useApp((s) => s.document)
  const run = useApp((s) => (runOf ? runOf(s) : s.run))
  const prepared = useApp((s) => s.prepared)
  if (!document) return null
  const values = figuresOfRun({ document, run, prepared })
  const paragraphs = paragraphsOf(filledText(text, values))
  return (
    <>
      {paragraphs.map((paragraph, i) => (
        <p
          className="told"
          // biome-ignore lint/suspicious/noArrayIndexKey: a text may repeat a paragraph
          key={`${i} ${paragraph}`}
          dir={directionOf(paragraph)}
          data-tie={tie === 'current' && i > 0 ? undefined : tie}
        >
          <GlossaryText text={paragraph} scenario={document.id} inks={inks} />
        </p>
      ))}
    </>
  )
}
