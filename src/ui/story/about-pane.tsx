/** A lesson's sources and simplifications, and the code that runs. */
import { code } from 'virtual:library'
import { type ReactElement, useEffect, useState } from 'react'
import { figureRows, measurementSources } from '../../analysis/metrics-view.ts'
import { gallery } from '../loading/library.ts'
import { useApp } from '../store/context.ts'
import { loadFailure } from '../store/load-failure.ts'
import { Prose } from './prose.tsx'

export function AboutPane(): ReactElement {
  const document = useApp((s) => s.document)
  const id = useApp((s) => (s.authored ? s.base?.document.id : s.document?.id))
  const { sources = document?.from, omits } = document?.takeaway ?? {}
  const figure = gallery.find((card) => card.id === id)?.figure
  const references = measurementSources(figureRows(document?.figures ?? [], null, {}, []))
  return (
    <>
      {sources ? <Prose text={`**Sources.** ${sources}`} /> : null}
      {figure ? <Prose text={`**Compared with.** ${figure}.`} /> : null}
      {references.length === 0 ? null : (
        <Prose text={`**Measurements.** ${references.join('. ')}.`} />
      )}
      {omits ? <Prose text={`**Not modelled.** ${omits}`} /> : null}
      {sources || omits ? null : <p className="told">Its author has left no notes.</p>}
      {id === undefined ? null : <SourceFiles id={id} />}
    </>
  )
}

function SourceFiles({ id }: { readonly id: string }): ReactElement[] {
  const say = useApp((s) => s.notify)
  const [files, setFiles] = useState<Readonly<Record<string, string>>>({})
  useEffect(() => {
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
