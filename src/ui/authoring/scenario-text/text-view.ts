/** Sets up CodeMirror for a scenario's lines. Tab only accepts a completion, and otherwise leaves the text. */
import {
  acceptCompletion,
  autocompletion,
  type CompletionSource,
  moveCompletionSelection,
} from '@codemirror/autocomplete'
import { defaultKeymap } from '@codemirror/commands'
import { EditorState, type Extension, type Transaction } from '@codemirror/state'
import {
  type Command,
  Decoration,
  type DecorationSet,
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view'
import { parseText } from '../../../scenario/text/parse.ts'
import { layout } from '../editor/code-theme.ts'
import { insertTypedText } from '../editor/mount-code.ts'
import { lineMarks } from './line-marks.ts'

const theme = EditorView.theme({
  '.cm-scroller': { lineHeight: '1.7' },
  '.cm-gutters.cm-gutters': { backgroundColor: 'var(--surface)' },
  // A result that does not fit beside its line goes below it.
  '.cm-line': { display: 'flow-root', paddingRight: '8px' },
  '.cm-keyword': { color: 'var(--request-ink)', fontWeight: '700' },
  '.cm-machine': { fontWeight: '700' },
  '.cm-number': { color: 'var(--timer-ink)' },
  '.cm-comment': { color: 'var(--ink-3)' },
  '.cm-outcomes': {
    float: 'right',
    display: 'flex',
    flexWrap: 'wrap',
    justifyContent: 'end',
    columnGap: '0.9em',
    paddingLeft: '1em',
    font: '650 0.9em / 1.9 var(--sans)',
    color: 'var(--ink-3)',
    textAlign: 'right',
  },
  '[data-state="done"]': { color: 'var(--reply-ink)' },
  '[data-state="waiting"], [data-state="missing"]': { color: 'var(--timer-ink)' },
  '[data-state="failed"], [data-state="wrong"]': { color: 'var(--loss-ink)' },
  '[data-state="instant"]': { fontWeight: '400' },
})

function colouredWords({ doc }: EditorState): DecorationSet {
  const tokens = parseText(doc.toString()).lines.flatMap((line) => line.tokens)
  const marks = tokens
    .filter(({ from, to }) => from < to)
    .map(({ kind, from, to }) => Decoration.mark({ class: `cm-${kind}` }).range(from, to))
  return Decoration.set(marks, true)
}

/** Tab takes the first completion if the arrows have chosen none. */
const acceptChosenOrFirst: Command = (view) =>
  acceptCompletion(view) || (moveCompletionSelection(true)(view) && acceptCompletion(view))

export interface TextCommands {
  readonly complete: CompletionSource
  readonly undo: () => void
  readonly redo: () => void
  readonly onCaret: (line: number) => void
  readonly onEdit: (transaction: Transaction) => void
}

/** The scenario has one history for typing and pointing, so CodeMirror keeps none. */
function undoKeys({ undo, redo }: TextCommands): Extension {
  const running = (command: () => void) => (): boolean => {
    command()
    return true
  }
  return [
    keymap.of([
      { key: 'Mod-z', run: running(undo) },
      { key: 'Mod-y', run: running(redo) },
      { key: 'Mod-Shift-z', run: running(redo) },
    ]),
    EditorView.domEventHandlers({
      beforeinput: ({ inputType }) =>
        inputType.startsWith('history') && running(inputType === 'historyUndo' ? undo : redo)(),
    }),
  ]
}

export function textState(text: string, commands: TextCommands): EditorState {
  const state = EditorState.create({
    doc: text,
    extensions: [
      lineNumbers(),
      highlightActiveLineGutter(),
      highlightSpecialChars(),
      EditorView.decorations.compute(['doc'], colouredWords),
      lineMarks,
      autocompletion({
        override: [commands.complete],
        icons: false,
        activateOnCompletion: (chosen) => 'goesOn' in chosen && chosen.goesOn === true,
        interactionDelay: 0,
        // Enter accepts the selected completion, and a finished line may begin one: `A set 1` would become `A set 10`.
        selectOnOpen: false,
      }),
      undoKeys(commands),
      keymap.of([{ key: 'Tab', run: acceptChosenOrFirst }, ...defaultKeymap]),
      EditorView.updateListener.of(({ state, selectionSet, docChanged, transactions }) => {
        const edit = transactions.findLast((each) => each.docChanged)
        if (edit) commands.onEdit(edit)
        if (selectionSet || docChanged)
          commands.onCaret(state.doc.lineAt(state.selection.main.head).number)
      }),
      EditorView.lineWrapping,
      insertTypedText,
      EditorView.contentAttributes.of({
        'aria-label': 'The scenario’s lines',
        'aria-description': 'Control and Space lists what can come next.',
        tabindex: '0',
      }),
      theme,
      layout,
    ],
  })
  return state.update({ selection: { anchor: state.doc.length } }).state
}
