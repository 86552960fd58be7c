/** Starts a draft from a template. */
import type { ReactElement } from 'react'
import { TEMPLATES } from '../../../scenario/registry/templates.ts'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import { useAppStore } from '../../store/context.ts'
import { rememberProtocolDraft, showDraft, startDraft } from './drafts.ts'

export function NewDialog({ onClose }: { readonly onClose: () => void }): ReactElement {
  const { getState } = useAppStore()
  return (
    <Dialog title="New scenario" onClose={onClose}>
      <p>Choose a template. Your current text stays under Drafts.</p>
      <div className="acts editor-choices">
        <button
          type="button"
          className="act"
          onClick={() => {
            onClose()
            rememberProtocolDraft(null)
            getState().openProtocol()
          }}
        >
          New protocol
          <small>Write nodes and invariants in Python, and let Check search for a violation.</small>
        </button>
        {TEMPLATES.map(({ id, title, description, text }) => (
          <button
            type="button"
            className="act"
            key={id}
            onClick={() => {
              startDraft(title, text)
              onClose()
              showDraft(getState())
            }}
          >
            {title}
            <small>{description}</small>
          </button>
        ))}
      </div>
    </Dialog>
  )
}
