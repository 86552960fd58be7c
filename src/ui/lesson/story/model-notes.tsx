/** The notes on a lesson's model: its sources and simplifications, and the code that runs. */
import { code } from 'virtual:library'
import { type ReactElement, useEffect, useState } from 'react'
import { figureRows, measurementSources } from '../../../analysis/metrics-view.ts'
import { gallery } from '../../site/loading/library.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp } from '../../store/context.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { Prose } from './prose.tsx'

/** The id of the library's lesson that is on screen, or that a teacher has annotated. */
const libraryId = (state: AppState): string | undefined =>
  state.authored ? state.base?.document.id : state.document?.id

export function ModelNotes(): ReactElement {
  const document = useApp((s) => s.document)
  const id = useApp(libraryId)
  // A teacher's challenge has no takeaway, but its model is that of the library's lesson.
  const inherited = useApp((s) => (s.authored ? s.base?.document.takeaway : undefined))
  const { sources = inherited?.sources ?? document?.from, omits = inherited?.omits } =
    document?.takeaway ?? {}
  const figure = gallery.find((card) => card.id === id)?.figure
  const references = measurementSources(figureRows(document?.figures ?? [], null, {}, []))
  return (
    <>
      <h3>The model</h3>
      {sources ? <Prose text={`**Sources.** ${sources}`} /> : null}
      {figure ? <Prose text={`**Compared with.** ${figure}.`} /> : null}
      {references.length === 0 ? null : (
        <Prose text={`**Measurements.** ${references.join('. ')}.`} />
      )}
      {omits ? <Prose text={`**Not modelled.** ${omits}`} /> : null}
      {sources || omits ? null : <p className="told">Its author has not described it.</p>}
    </>
  )
}

export function SourceFiles(): ReactElement[] {
  const id = useApp(libraryId)
  const say = useApp((s) => s.notify)
  const [files, setFiles] = useState<Readonly<Record<string, string>>>({})
  useEffect(() => {
    if (id === undefined) return
    const load = async (): Promise<void> =>
      setFiles((await (await code()).default[id]?.())?.default ?? {})
    load().catch(() => say(loadFailure('The source code')))
  }, [id, say])
  return Object.entries(files).map(([path, text]) => (
    <details key={path} className="source-file">
      <summary>Source code: {path}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <pre tabIndex={0}>{text}</pre>
    </details>
  ))
}
