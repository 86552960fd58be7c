/** A term's definition, beside the term. */
import type { ReactElement } from 'react'
import type { GlossaryEntry } from '../../../scenario/document/library-entry.ts'
import { useFloatingBox } from '../../drawing/controls/use-floating-box.ts'

export function Definition({
  anchor,
  entry,
}: {
  readonly anchor: HTMLElement
  readonly entry: GlossaryEntry
}): ReactElement {
  const { refs, floatingStyles } = useFloatingBox(anchor, ['bottom-start', 'top-start'])
  return (
    <span
      ref={refs.setFloating}
      style={floatingStyles}
      className="glossary-popover"
      popover="manual"
      role="note"
    >
      <dfn>{entry.term}</dfn> {entry.definition}
    </span>
  )
}
