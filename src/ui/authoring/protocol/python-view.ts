/** Sets up CodeMirror for Python. Tab indents; Escape and then Tab leaves the text. */
import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
  completionStatus,
  selectedCompletion,
} from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap, indentLess, indentMore } from '@codemirror/commands'
import { python } from '@codemirror/lang-python'
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  indentUnit,
  syntaxHighlighting,
} from '@codemirror/language'
import { nextDiagnostic } from '@codemirror/lint'
import { search, searchKeymap } from '@codemirror/search'
import { EditorState } from '@codemirror/state'
import {
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { layout } from '../editor/code-theme.ts'
import { hangingIndent } from '../editor/hanging-indent.ts'
import { insertTypedText } from '../editor/mount-code.ts'
import { complete } from './completion.ts'
import { lineMarks } from './line-marks.ts'

const control = {
  minHeight: '26px',
  border: '1px solid var(--edge)',
  borderRadius: '4px',
  background: 'var(--surface)',
  color: 'var(--ink)',
  font: 'inherit',
}

const theme = EditorView.theme({
  '&': { backgroundColor: 'var(--paper)' },
  '.cm-line': { position: 'relative' },
  // The shadows reach under the hanging indent, and the bar is a sign besides the colour.
  '.cm-executed': {
    backgroundColor: 'var(--request-tint)',
    boxShadow:
      '-4ch 0 var(--request-tint), -8ch 0 var(--request-tint), -12ch 0 var(--request-tint), -16ch 0 var(--request-tint), -20ch 0 var(--request-tint)',
    borderRight: '3px solid var(--request)',
  },
  '.cm-condition': { borderRight: '6px double var(--timer)', fontWeight: '700' },
  '.cm-condition::after': { content: '"◆"', marginLeft: '1ch', color: 'var(--timer)' },
  '.cm-named': {
    backgroundColor: 'var(--changed)',
    boxShadow: [4, 8, 12, 16, 20].map((n) => `-${n}ch 0 var(--changed)`).join(),
    borderRight: '6px solid var(--timer)',
    fontWeight: '700',
  },
  '.cm-line .cm-foldPlaceholder': {
    marginLeft: '1ch',
    padding: '0 0.4em',
    font: '0.9em var(--sans)',
    whiteSpace: 'nowrap',
  },
  '.cm-never-run': { borderRight: '6px dotted var(--loss)' },
  '.cm-never-run::after': {
    content: '"never run"',
    marginLeft: '2ch',
    color: 'var(--loss-ink)',
    font: 'italic 0.9em var(--sans)',
    whiteSpace: 'nowrap',
  },
  '.cm-executed[data-node]': { paddingRight: '5em' },
  '.cm-executed[data-node]::after': {
    content: '"◀ " attr(data-node)',
    position: 'absolute',
    top: '0',
    right: '6px',
    padding: '0 0.6em',
    border: '1px solid var(--request)',
    borderRadius: '6px',
    background: 'var(--request-tint)',
    color: 'var(--request-ink)',
    font: '700 0.9em / 1.5 var(--sans)',
    textIndent: '0',
  },
  '.cm-panels': {
    backgroundColor: 'var(--sunken)',
    color: 'var(--ink)',
    borderColor: 'var(--line-strong)',
    fontFamily: 'var(--sans)',
  },
  '.cm-panel.cm-search': { paddingRight: '30px' },
  '.cm-panel.cm-search .cm-textfield, .cm-panel.cm-search .cm-button': control,
  '.cm-panel.cm-search label': { display: 'inline-flex', alignItems: 'center', minHeight: '24px' },
  '.cm-panel.cm-search [name=close]': { width: '26px', height: '26px', color: 'var(--ink)' },
  '.cm-searchMatch': { backgroundColor: 'var(--changed)', outline: '1px solid var(--timer)' },
  '.cm-searchMatch.cm-searchMatch-selected': {
    backgroundColor: 'var(--changed)',
    outline: '2px solid var(--ink)',
  },
})

/** No hues: beside the picture they mean request, reply and loss. */
const syntax = HighlightStyle.define([
  { tag: [tags.keyword, tags.meta], fontWeight: '700' },
  { tag: tags.string, color: 'var(--ink-2)' },
  { tag: tags.comment, color: 'var(--ink-2)', fontStyle: 'italic' },
])

/** Enter after a finished word means a new line, not its completion. */
function acceptUnlessTyped(view: EditorView): boolean {
  const { state } = view
  const label = completionStatus(state) === 'active' ? selectedCompletion(state)?.label : undefined
  const word = state.wordAt(state.selection.main.head)
  return (
    label !== undefined &&
    (!word || state.sliceDoc(word.from, word.to) !== label) &&
    acceptCompletion(view)
  )
}

/** Escape may be taken by an open list or panel, and must let Tab leave all the same. */
const leaveAfterEscape = EditorView.domEventObservers({
  keydown({ key }, view) {
    if (key === 'Escape') view.setTabFocusMode(5000)
  },
})

export function pythonState(text: string, isReadOnly = false): EditorState {
  return EditorState.create({
    doc: text,
    extensions: [
      EditorState.readOnly.of(isReadOnly),
      lineNumbers(),
      highlightActiveLineGutter(),
      highlightSpecialChars(),
      history(),
      python(),
      indentUnit.of(/^\t/m.test(text) ? '\t' : '    '),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      autocompletion({
        override: [complete],
        icons: false,
        interactionDelay: 0,
        defaultKeymap: false,
      }),
      search({ top: true }),
      keymap.of([
        { key: 'Enter', run: acceptUnlessTyped },
        ...completionKeymap.filter(({ key }) => key !== 'Enter'),
        {
          key: 'Tab',
          run: (view) => acceptCompletion(view) || indentMore(view),
          shift: indentLess,
        },
        ...closeBracketsKeymap,
        ...searchKeymap,
        ...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'),
        ...historyKeymap,
        { key: 'F8', run: nextDiagnostic },
      ]),
      leaveAfterEscape,
      EditorView.lineWrapping,
      hangingIndent,
      insertTypedText,
      lineMarks,
      EditorView.contentAttributes.of({
        'aria-label': 'Protocol code',
        ...(!isReadOnly && {
          'aria-description': 'Tab indents. Press Escape and then Tab to leave.',
        }),
        tabindex: '0',
      }),
      theme,
      layout,
      syntaxHighlighting(syntax),
    ],
  })
}
