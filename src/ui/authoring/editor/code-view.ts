/** Sets up CodeMirror. Tab is not bound, so that it always leaves the text. */

import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  closeBrackets,
  closeBracketsKeymap,
  pickedCompletion,
  startCompletion,
} from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { json } from '@codemirror/lang-json'
import { bracketMatching, foldGutter, foldKeymap, indentOnInput } from '@codemirror/language'
import { lintGutter, nextDiagnostic } from '@codemirror/lint'
import { EditorState, type Transaction } from '@codemirror/state'
import {
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view'
import { codeTheme } from './code-theme.ts'
import { completionsAt } from './completion.ts'
import { hangingIndent } from './hanging-indent.ts'

// Typing need not wait for it, and works without it.
const completionData = import('virtual:completion').catch(() => null)

async function complete({
  state,
  pos,
  explicit,
}: CompletionContext): Promise<CompletionResult | null> {
  const data = await completionData
  const found = data && completionsAt(state.doc.toString(), pos, data.schema, data.vocabulary)
  if (!found || (found.from === pos && !explicit)) return null
  const options = found.options.map(
    ({ insert, cursor, ...shown }): Completion => ({
      ...shown,
      apply: (view, completion, _from, to) => {
        view.dispatch({
          changes: { from: found.from, to: to + found.to - pos, insert },
          selection: { anchor: found.from + (cursor ?? insert.length) },
          annotations: pickedCompletion.of(completion),
          userEvent: 'input.complete',
          scrollIntoView: true,
        })
        // A field's value comes next.
        if (cursor !== undefined) startCompletion(view)
      },
    }),
  )
  return { from: found.typedFrom, options }
}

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

export function codeState(text: string): EditorState {
  return EditorState.create({
    doc: text,
    extensions: [
      lintGutter(),
      lineNumbers(),
      foldGutter(),
      highlightActiveLineGutter(),
      highlightSpecialChars(),
      history(),
      json(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      autocompletion({ override: [complete], icons: false, interactionDelay: 0 }),
      keymap.of([
        ...closeBracketsKeymap,
        ...defaultKeymap,
        ...historyKeymap,
        ...foldKeymap,
        { key: 'F8', run: nextDiagnostic },
      ]),
      EditorView.lineWrapping,
      hangingIndent,
      insertTypedText,
      // tabindex lets assistive tools see that the scrolling area can be reached.
      EditorView.contentAttributes.of({ 'aria-label': 'Scenario text', tabindex: '0' }),
      codeTheme,
    ],
  })
}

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
