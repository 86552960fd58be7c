/** What the editors of JSON, of Python and of a scenario's lines all need from CodeMirror. */
import type { EditorState, Transaction } from '@codemirror/state'
import { EditorView } from '@codemirror/view'

/**
 * When Chrome itself replaces a selection it adds inline styles, which violate the content security policy. When it
 * inserts several lines, as dictation does, CodeMirror can misread the result and join two other lines.
 */
export const insertTypedText = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    const { state } = view
    const { from, to } = state.selection.main
    if (state.readOnly) return true
    if (inputType !== 'insertText' || !data || !cancelable) return false
    if (from === to && !data.includes('\n')) return false
    const insert = (): Transaction =>
      state.update(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true })
    // A quote or a bracket wraps the selection instead.
    const handlers = state.facet(EditorView.inputHandler)
    if (!handlers.some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert())
    return true
  },
})

/** So few characters are typed again sooner than they are found under Drafts. */
const FEW_CHARACTERS = 20

/** Whether it removes most of the text at once, as pasting or deleting after Select All does. */
function replacesText({ changes }: Transaction): boolean {
  let removed = 0
  changes.iterChangedRanges((from, to) => {
    removed += to - from
  })
  return removed > Math.max(FEW_CHARACTERS, changes.length / 2)
}

/**
 * In a shadow root CodeMirror uses constructed style sheets, which the content security policy allows.
 * In the document it would insert a style element.
 */
export function mountCode(
  host: HTMLElement,
  state: EditorState,
  onChange: (text: string, isReplaced: boolean) => void,
): EditorView {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' })
  const mounted = new EditorView({
    state,
    root,
    parent: root,
    dispatchTransactions: (transactions, view) => {
      view.update(transactions)
      if (transactions.some(({ docChanged }) => docChanged))
        onChange(view.state.doc.toString(), transactions.some(replacesText))
    },
  })
  // CodeMirror's own scrollIntoView would scroll the page too, on a phone past an exercise's task.
  mounted.requestMeasure({
    read: (view) =>
      view.lineBlockAt(view.state.selection.main.head).top - view.scrollDOM.clientHeight / 2,
    write: (top, view) => view.scrollDOM.scrollTo({ top }),
  })
  return mounted
}
