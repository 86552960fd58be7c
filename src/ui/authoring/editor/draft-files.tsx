/** Drafts from and to files. */
import { type ReactElement, useEffect } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { download } from '../../drawing/controls/download.ts'
import { characterOf } from '../../site/keyboard/key-character.ts'
import { readChosen } from '../../site/loading/read-files.ts'
import type { Store } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { pythonFileText } from './answer-file.ts'
import { type Draft, editFile, useDrafts } from './drafts.ts'

/** Opens any text, so that an invalid scenario can be corrected. */
function openFile(file: File, getState: () => Store): void {
  const { notify } = getState()
  readChosen([file]).then(
    ({ name, text }) => {
      if (text.includes('\0')) return notify({ sentence: `${name} is not a text file.` })
      notify(null)
      editFile(getState(), name, text)
    },
    (error: Error) => notify({ sentence: error.message }),
  )
}

export function saveFile({
  name,
  text,
  protocol,
}: Pick<Draft, 'name' | 'text' | 'protocol'>): void {
  if (protocol) {
    const stem = name.replace(/\.py\b/i, '').trim() || 'protocol'
    return download(
      `${stem}.py`,
      new Blob([pythonFileText(text, protocol)], { type: 'text/x-python' }),
    )
  }
  const file = /\.json$/i.test(name) ? name : `${name.trim() || 'untitled'}.scenario.json`
  download(file, new Blob([text], { type: 'application/json' }))
}

export function saveCurrentDraft(): void {
  const { current } = useDrafts.getState()
  if (current) saveFile(current)
}

export function OpenFile({ look = 'line' }: { readonly look?: 'line' | 'quiet' }): ReactElement {
  const { getState } = useAppStore()
  return (
    <label className={`btn ${look} open-file`}>
      Open file
      <input
        type="file"
        className="aside"
        onChange={(event) => {
          const file = event.target.files?.[0]
          if (file) openFile(file, getState)
          event.target.value = ''
        }}
      />
    </label>
  )
}

/** Ctrl+S saves the file, and a file dropped anywhere opens as a draft. */
export function useFileShortcuts(save: () => void): void {
  const { getState } = useAppStore()
  useEffect(() => {
    const listening = new AbortController()
    // In the capture phase, or CodeMirror would paste a dropped file into the current draft.
    const options = { capture: true, signal: listening.signal }
    const onDrag = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return
      event.preventDefault()
      event.stopPropagation()
      const file = event.type === 'drop' ? event.dataTransfer.files[0] : undefined
      if (file) openFile(file, getState)
    }
    const onKey = (event: KeyboardEvent): void => {
      if (!(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey) return
      if (characterOf(event) !== 's') return
      event.preventDefault()
      if (!event.repeat) save()
    }
    addEventListener('dragover', onDrag, options)
    addEventListener('drop', onDrag, options)
    addEventListener('keydown', onKey, options)
    return () => listening.abort()
  }, [getState, save])
}

export function StorageAlert(): ReactElement | null {
  const unsaved = useDrafts((s) => s.unsaved)
  if (unsaved.length === 0) return null
  return (
    <div className="storage-alert" role="alert">
      <p>
        <b>Not stored.</b> This browser’s storage is full or blocked. Save your work as a file
        before you close or reload the page.
      </p>
      {unsaved.map((draft) => (
        <Button key={draft.id} look="line" onClick={() => saveFile(draft)}>
          Save “{draft.name}”
        </Button>
      ))}
    </div>
  )
}
