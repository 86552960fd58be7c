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
import { EditorState } from '@codemirror/state'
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
import { insertTypedText } from './mount-code.ts'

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
