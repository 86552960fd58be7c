/** Story text, with this run's values and links to the glossary. */

import type { ReactElement } from 'react'
import { filled } from '../../analysis/placeholders.ts'
import { directionOf } from '../../trace/text-direction.ts'
import { GlossaryText } from '../glossary/glossary-text.tsx'
import { useApp } from '../store/context.ts'

export function Prose({ text }: { readonly text: string }): ReactElement | null {
  const document = useApp((s) => s.document)
  const run = useApp((s) => s.run)
  if (!document) return null
  const values = {
    metrics: run?.summary?.metrics ?? null,
    named: document.metrics,
    switches: document.switches,
    turned: run?.inputs.parameters ?? {},
  }
  const paragraphs = text.split(/\n\s*\n/).map((paragraph) => filled(paragraph, values))
  return (
    <>
      {[...new Set(paragraphs)].filter(Boolean).map((paragraph) => (
        <p className="told" key={paragraph} dir={directionOf(paragraph)}>
          <GlossaryText text={paragraph} scenario={document.id} />
        </p>
      ))}
    </>
  )
}
