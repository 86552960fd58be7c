/** The whole session in one text field. */

import {
  type FormEvent,
  type KeyboardEvent,
  type ReactElement,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { Button } from '../../../ui/drawing/controls/button.tsx'
import { useApp, useAppStore } from '../../../ui/store/context.ts'
import { applyText } from './action-edits.ts'
import { sessionText } from './action-text.ts'
import { type TextDraft, useDrafts, useSessionKey } from './drafts.ts'

const OUTDATED = 'The Sandbox has changed since you began. Apply replaces it with this text.'

function selectLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split('\n')
  const end = lines.slice(0, line).join('\n').length
  // A field scrolls to its caret when it gets the focus, but not to a selection.
  field.blur()
  field.setSelectionRange(end, end)
  field.focus()
  field.setSelectionRange(end - (lines[line - 1]?.length ?? 0), end)
}

interface Props {
  /** Whether the user has just asked for it, and has not merely come back to it. */
  readonly takesFocus: boolean
  readonly onClose: () => void
}

export function TextForm({ takesFocus, onClose }: Props): ReactElement {
  const store = useAppStore()
  const [document, inputs] = [useApp((s) => s.document), useApp((s) => s.inputs)]
  const isBusy = useApp((s) => s.held !== null)
  const session = useSessionKey()
  const present = useMemo(
    () => (document && inputs ? sessionText(document, inputs) : ''),
    [document, inputs],
  )
  const draft = useDrafts((s) => s.texts[session])
  const { text, original } = draft ?? { text: present, original: present }
  const [problem, setProblem] = useState('')
  const field = useRef<HTMLTextAreaElement>(null)
  useEffect(() => {
    if (!takesFocus || !field.current) return
    field.current.selectionStart = field.current.value.length
    field.current.focus()
  }, [takesFocus])
  const keep = (kept: TextDraft | undefined): void =>
    useDrafts.setState(({ texts }) => ({ texts: { ...texts, [session]: kept } }))
  const close = (): void => {
    keep(undefined)
    onClose()
  }
  const apply = (event: FormEvent | KeyboardEvent): void => {
    event.preventDefault()
    const found = applyText(store, text, close)
    setProblem(found?.sentence ?? '')
    if (found && field.current) selectLine(field.current, found.line)
  }
  return (
    <form className="text-form" onSubmit={apply}>
      <textarea
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        spellCheck={false}
        ref={field}
        className="link-text"
        aria-label="Your actions as text"
        aria-invalid={problem !== ''}
        value={text}
        onChange={({ target }) => keep({ original, text: target.value })}
        onKeyDown={(event) => {
          if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) apply(event)
        }}
      />
      <p role="alert">{problem || (original !== present && !isBusy ? OUTDATED : '')}</p>
      <div>
        <Button look="solid" type="submit">
          Apply
        </Button>
        <Button look="line" onClick={close}>
          Cancel
        </Button>
        <small>Each line has a time, a workstation and a command.</small>
      </div>
    </form>
  )
}
