/** Story text, with this run's values and links to the glossary. */

import type { ReactElement } from 'react'
import { type Figures, filledText } from '../../analysis/placeholders.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { paragraphsOf } from '../../trace/marked-text.ts'
import { directionOf } from '../../trace/text-direction.ts'
import { GlossaryText } from '../glossary/glossary-text.tsx'
import type { Inks } from '../glossary/keyword-pieces.ts'
import type { AppState } from '../store/app-state.ts'
import { useApp } from '../store/context.ts'
import { preparedRun } from '../store/story/step-runs.ts'

export function figuresOfRun(
  state: Pick<AppState, 'run' | 'prepared'> & { readonly document: ScenarioDocument },
): Figures {
  const { document, run } = state
  return {
    metrics: run?.summary?.metrics ?? null,
    metricsOf: (id) => preparedRun(state, id)?.summary?.metrics,
    named: document.metrics,
    switches: document.switches,
    turned: run?.inputs.parameters ?? {},
  }
}

interface Props {
  readonly text: string
  readonly inks?: Inks | undefined
  /** Whether the text waits for its tied event, or tells the latest one. */
  readonly tie?: 'ahead' | 'current' | undefined
}

export function Prose({ text, inks, tie }: Props): ReactElement | null {
  const document = useApp((s) => s.document)
  const run = useApp((s) => s.run)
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
