/** The draft's text, with its problems marked. */
import { setDiagnostics } from '@codemirror/lint'
import type { EditorState } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { type ReactElement, type Ref, useEffect, useImperativeHandle, useRef } from 'react'
import { codeState } from './code-view.ts'
import { useDrafts } from './drafts.ts'
import { mountCode } from './mount-code.ts'
import { useChecked } from './session.ts'

export interface CodeHandle {
  goTo(position: number): void
}

/** Keeps the cursor and the undo history while the draft is open as a lesson. */
let left: { readonly opened: number; readonly state: EditorState } | null = null

function markProblems(view: EditorView): void {
  const { text, problems } = useChecked.getState()
  if (text === view.state.doc.toString()) view.dispatch(setDiagnostics(view.state, problems))
}

export function CodePane({
  ref,
  onChange,
}: {
  readonly ref: Ref<CodeHandle>
  readonly onChange: (text: string, isReplaced: boolean) => void
}): ReactElement {
  const host = useRef<HTMLDivElement>(null)
  const code = useRef<EditorView>(null)
  const opened = useDrafts((s) => s.opened)
  useEffect(() => {
    if (!host.current) return undefined
    const text = useDrafts.getState().current?.text ?? ''
    const state = left?.opened === opened ? left.state : codeState(text)
    const view = mountCode(host.current, state, (changed, isReplaced) => {
      onChange(changed, isReplaced)
      // Undo can return to the text that was checked last, which is not checked again.
      if (changed === useChecked.getState().text) queueMicrotask(() => markProblems(view))
    })
    code.current = view
    markProblems(view)
    const unsubscribe = useChecked.subscribe(() => markProblems(view))
    return () => {
      unsubscribe()
      left = { opened, state: view.state }
      view.destroy()
    }
  }, [opened, onChange])
  useImperativeHandle(ref, () => ({
    goTo(position) {
      const view = code.current
      if (!view) return
      const anchor = Math.min(position, view.state.doc.length)
      view.focus()
      view.dispatch({
        selection: { anchor },
        effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
      })
    },
  }))
  return <div className="editor-code" ref={host} translate="no" />
}
