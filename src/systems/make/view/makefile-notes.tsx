/** What the reader of a makefile assumed or ignored, shown while it is edited. */
import { type ReactElement, useEffect, useMemo, useState } from 'react'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { makefileNotes } from '../intake/notes.ts'

/** A makefile of 10,000 files takes half a second, so it is read when typing pauses. */
const DEBOUNCE_MS = 300

interface Props {
  readonly id: string
  readonly document: ScenarioDocument
  readonly text: string
}

export function MakefileNotes({ id, document, text }: Props): ReactElement {
  const [settled, settle] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => settle(text), DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [text])
  const notes = useMemo(() => makefileNotes(document, settled), [document, settled])
  return (
    <div id={id} className="makefile-notes">
      {notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
    </div>
  )
}
