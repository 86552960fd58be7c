/** Lists, opens and deletes drafts. */
import { type ReactElement, useEffect, useReducer, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { Dialog } from '../../site/dialogs/dialog.tsx'
import { useAppStore } from '../../store/context.ts'
import {
  type Draft,
  deleteDraft,
  listDrafts,
  openDraft,
  restoreDraft,
  showDraft,
  useDrafts,
} from './drafts.ts'

const nameOf = ({ name }: Draft): string => name.trim() || 'Untitled'
const dates = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' })

export function DraftsDialog({ onClose }: { readonly onClose: () => void }): ReactElement {
  const { getState } = useAppStore()
  const { current, unsaved } = useDrafts()
  // Deleted drafts keep their row until the dialog closes, for Restore.
  const [deleted, setDeleted] = useState<readonly Draft[]>([])
  const [, refresh] = useReducer((count: number) => count + 1, 0)
  useEffect(() => {
    addEventListener('storage', refresh)
    return () => removeEventListener('storage', refresh)
  }, [])
  const drafts = [...listDrafts(), ...deleted].sort((a, b) => b.changedAt - a.changedAt)
  const stateOf = (draft: Draft): string => {
    if (deleted.includes(draft)) return 'Deleted'
    const saved = unsaved.includes(draft) ? 'Not stored' : dates.format(draft.changedAt)
    return draft.id === current?.id ? `Open · ${saved}` : saved
  }
  return (
    <Dialog title="Drafts" onClose={onClose}>
      <p>
        Drafts are stored only in this browser, which may delete them. To keep one safe or send it,
        save it as a file.
      </p>
      <ul className="acts editor-choices">
        {drafts.map((draft) => {
          const isDeleted = deleted.includes(draft)
          const action = isDeleted ? 'Restore' : 'Delete'
          return (
            <li key={draft.id}>
              <button
                type="button"
                className="act"
                aria-disabled={isDeleted}
                onClick={() => {
                  if (isDeleted) return
                  openDraft(draft)
                  onClose()
                  showDraft(getState())
                }}
              >
                {nameOf(draft)}
                <small>
                  {draft.protocol ? 'Python · ' : ''}
                  {stateOf(draft)}
                </small>
              </button>
              <Button
                look="line"
                aria-label={`${action} ${nameOf(draft)}`}
                onClick={() => {
                  if (isDeleted) restoreDraft(draft)
                  else deleteDraft(draft.id)
                  setDeleted(
                    isDeleted ? deleted.filter((each) => each !== draft) : [...deleted, draft],
                  )
                }}
              >
                {action}
              </Button>
            </li>
          )
        })}
      </ul>
    </Dialog>
  )
}
