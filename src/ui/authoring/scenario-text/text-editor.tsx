/** The scenario's text in CodeMirror. */
import { startCompletion } from '@codemirror/autocomplete'
import { EditorView } from '@codemirror/view'
import { type ReactElement, type Ref, useEffect, useImperativeHandle, useRef } from 'react'
import { bringIntoView } from '../../drawing/controls/keep-in-view.ts'
import { useAppStore } from '../../store/context.ts'
import { mountCode } from '../editor/mount-code.ts'
import { awaitingFocus } from './editing.ts'
import { setNotes } from './line-marks.ts'
import type { LineNote } from './line-notes.ts'
import { boundState, followText } from './text-binding.ts'

export interface EditorHandle {
  /** Puts the words on a new line at the caret. If they end with a space, it lists what can follow. */
  addLine(words: string): void
  goTo(line: number): void
}

interface Props {
  readonly ref: Ref<EditorHandle>
  /** Null keeps those that are drawn. */
  readonly notes: readonly LineNote[] | null
  readonly onCaret: (line: number) => void
}

export function TextEditor({ ref, notes, onCaret }: Props): ReactElement {
  const store = useAppStore()
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<EditorView>(null)
  useEffect(() => {
    if (!host.current) return undefined
    const state = boundState(store, onCaret)
    const view = mountCode(host.current, state, () => undefined)
    editor.current = view
    onCaret(state.doc.lines)
    if (awaitingFocus.delete(store) && document.activeElement?.matches('.story')) {
      view.focus()
      bringIntoView(host.current)
    }
    const unsubscribe = followText(store, view)
    return () => {
      unsubscribe()
      view.destroy()
    }
  }, [store, onCaret])
  useEffect(() => {
    if (notes) editor.current?.dispatch({ effects: setNotes.of(notes) })
  }, [notes])
  useImperativeHandle(ref, () => ({
    addLine: (words) => editor.current && addLine(editor.current, words),
    goTo(line) {
      const view = editor.current
      const anchor = view?.state.doc.line(Math.min(line, view.state.doc.lines)).to ?? 0
      view?.focus()
      view?.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor) })
    },
  }))
  return <div className="scenario-text" ref={host} translate="no" />
}

function addLine(view: EditorView, words: string): void {
  const { to, text } = view.state.doc.lineAt(view.state.selection.main.head)
  const insert = text.trim() ? `\n${words}` : words
  view.focus()
  view.dispatch({
    changes: { from: to, insert },
    selection: { anchor: to + insert.length },
    scrollIntoView: true,
  })
  if (words.endsWith(' ')) startCompletion(view)
}
