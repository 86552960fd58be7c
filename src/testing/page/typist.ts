/** Types into a scenario's editor without a browser. The state, the keys and the completions are CodeMirror's own. */
import { autocompletion, currentCompletions } from '@codemirror/autocomplete'
import { Transaction } from '@codemirror/state'
import { EditorView, keymap, ViewPlugin } from '@codemirror/view'
import { boundState, followText } from '../../ui/authoring/scenario-text/text-binding.ts'

/** In a browser, a view creates this plugin, which asks for the completions after a pause in typing. */
const COMPLETER = autocompletion().find((each) => each instanceof ViewPlugin)

/** The editor has the focus, and its caret is at the end. Declare it with `using`. */
export function typist({ store, act }) {
  const view = {
    state: boundState(store, () => undefined),
    hasFocus: true,
    requestMeasure: () => undefined,
    dispatch(spec) {
      const transaction = spec instanceof Transaction ? spec : view.state.update(spec)
      const { state, docChanged, selection } = transaction
      view.state = state
      for (const listener of state.facet(EditorView.updateListener))
        listener({ state, docChanged, selectionSet: !!selection, transactions: [transaction] })
    },
  }
  const caret = (): number => view.state.selection.main.head
  const edit = (from: number, insert: string, userEvent: string): void =>
    view.dispatch({
      changes: { from, to: caret(), insert },
      selection: { anchor: from + insert.length },
      userEvent,
    })
  return {
    view,
    caret,
    text: (): string => view.state.doc.toString(),
    click: (anchor: number): void => view.dispatch({ selection: { anchor } }),
    backspace: (): void => edit(caret() - 1, '', 'delete.backward'),
    type(letters: string): void {
      for (const letter of letters) edit(caret(), letter, 'input.type')
    },
    /** `key` is written as in a keymap. Returns whether the editor has used it. */
    press: (key: string): boolean =>
      view.state
        .facet(keymap)
        .flat()
        .some((each) => each.key === key && each.run?.(view)),
    /** Waits for the completions, and returns their labels. */
    async pause(): Promise<string[]> {
      await act(() => COMPLETER.create(view))
      return currentCompletions(view.state).map(({ label }) => label)
    },
    [Symbol.dispose]: followText(store, view),
  }
}
