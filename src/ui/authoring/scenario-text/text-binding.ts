/** Binds CodeMirror to the store. The store holds the text, so pointing and Undo arrive here as changes of it. */
import type { Completion, CompletionSource } from '@codemirror/autocomplete'
import type { EditorState, Transaction } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { StoreApi } from 'zustand/vanilla'
import { askText } from '../../../worker/client-text.ts'
import type { Store } from '../../store/app-state.ts'
import { redo } from '../../store/changes/redo.ts'
import { SANDBOXES } from '../own-scenario/resolving.ts'
import { editText, followerOf } from './editing.ts'
import { placeAfter } from './merge-lines.ts'
import { textState } from './text-view.ts'

/** Keystrokes that follow each other this closely are resolved together. */
const BURST_MS = 180
/** After a longer pause, typing on is another edit for Undo. */
const EDIT_MS = 3000

/** CodeMirror has only one kind of line break. */
const textOf = (store: StoreApi<Store>): string =>
  (store.getState().ownScenario?.text ?? '').replace(/\r\n?/g, '\n')

/** Undo leads to no lesson from here. */
export const canUndoEdit = ({ back }: Store): boolean => Boolean(back?.ownScenario)

export const undoEdit = (store: StoreApi<Store>): void =>
  canUndoEdit(store.getState()) ? store.getState().undo() : undefined

const completing =
  (store: StoreApi<Store>): CompletionSource =>
  async (context) => {
    const { document } = store.getState()
    if (!document || !(context.explicit || context.matchBefore(/\S\s*/))) return null
    const controller = new AbortController()
    context.addEventListener('abort', () => controller.abort(), { onDocChange: true })
    const text = context.state.doc.toString()
    // A failure of the worker is reported when the text is resolved.
    const found = await askText(
      'complete',
      [document, text, context.pos, SANDBOXES],
      controller.signal,
    ).catch(() => null)
    // Messages and events stay in the order in which they occur.
    const options = found?.options.map((each, i) => ({
      ...each,
      sortText: `${i}`.padStart(4, '0'),
    }))
    return found && { from: found.from, options: options as Completion[] }
  }

/** Returns the listener for the user's edits. One Undo takes back what was typed, or deleted, in one line without a pause. */
function typing(store: StoreApi<Store>): (transaction: Transaction) => void {
  let last: { at: number; kind?: string; back?: Store['back'] } = { at: -Infinity }
  return (transaction) => {
    const { startState, state } = transaction
    const event = ['input.type', 'input.complete', 'delete'].find((each) =>
      transaction.isUserEvent(each),
    )
    const isInLine = event && state.doc.lines === startState.doc.lines
    const line = state.doc.lineAt(state.selection.main.head).number
    const kind = `${line} ${event === 'delete'}`
    const at = performance.now()
    const isKey = isInLine && startState.selection.main.empty
    const continues =
      !!isKey && at - last.at < EDIT_MS && kind === last.kind && store.getState().back === last.back
    if (isKey && at - last.at < BURST_MS) followerOf(store).pause(BURST_MS)
    editText(store, state.doc.toString(), continues)
    // Zooming in makes the window narrow, and must not take the editor away now.
    if (!store.getState().editsText) store.setState({ editsText: true })
    last = {
      at,
      back: store.getState().back,
      ...(!transaction.isUserEvent('input.paste') && { kind }),
    }
  }
}

/**
 * Replaces only what differs, and puts the caret after it, so that its line's reasons are shown. Somebody who is typing keeps
 * their caret: a pointed line may arrive between two keys, and the second must not land in it.
 */
function showText(view: EditorView, text: string, isTyping: boolean): void {
  const old = view.state.doc.toString()
  if (old === text) return
  const shorter = Math.min(old.length, text.length)
  let [from, kept] = [0, 0]
  while (from < shorter && old[from] === text[from]) from++
  while (from + kept < shorter && old.at(-1 - kept) === text.at(-1 - kept)) kept++
  const insert = text.slice(from, text.length - kept)
  const end = from + insert.replace(/\n+$/, '').length
  const moved = (offset: number): number => (isTyping ? placeAfter(old, text, offset) : end) ?? end
  const { anchor, head } = view.state.selection.main
  view.dispatch({
    changes: { from, to: old.length - kept, insert },
    selection: { anchor: moved(anchor), head: moved(head) },
  })
  // CodeMirror's own scrollIntoView would scroll a phone's page away from the picture.
  view.requestMeasure({
    read: () => view.lineBlockAt(view.state.selection.main.head),
    write({ top, bottom }, { scrollDOM: box }) {
      box.scrollTop = Math.max(bottom + 16 - box.clientHeight, Math.min(top, box.scrollTop))
    },
  })
}

export function boundState(store: StoreApi<Store>, onCaret: (line: number) => void): EditorState {
  const onEdit = typing(store)
  return textState(textOf(store), {
    complete: completing(store),
    undo: () => undoEdit(store),
    redo: () => redo(store),
    onCaret,
    onEdit: (transaction) => transaction.newDoc.toString() === textOf(store) || onEdit(transaction),
  })
}

/** Returns the function that stops it. */
export function followText(store: StoreApi<Store>, view: EditorView): () => void {
  return store.subscribe((now, before) => {
    const hasText = now.ownScenario?.text !== undefined
    // Undo and Redo change `back` with the text, whereas the writer's line follows an action that has done so already.
    const isTyping = view.hasFocus && now.back === before.back
    if (hasText && now.ownScenario !== before.ownScenario) showText(view, textOf(store), isTyping)
  })
}
