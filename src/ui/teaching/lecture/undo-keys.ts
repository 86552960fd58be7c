/** Ctrl+Z and its kin, while a lecture is being edited. */

import { useEffect } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { characterOf } from '../../site/keyboard/key-character.ts'
import type { Store } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import type { Direction } from './edit-history.ts'
import { undoOrRedo } from './editing.ts'

const EDITORS = '.outline, .words-pane'
const INPUT_TYPES: Readonly<Record<string, Direction>> = {
  historyUndo: 'undo',
  historyRedo: 'redo',
}

function directionOf(event: KeyboardEvent): Direction | undefined {
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return undefined
  const key = characterOf(event)
  if (key === 'z') return event.shiftKey ? 'redo' : 'undo'
  return key === 'y' && event.ctrlKey ? 'redo' : undefined
}

/** A dialog, a terminal or the code editor has an Undo of its own. */
const hasOwnUndo = (element: Element): boolean =>
  !element.closest(EDITORS) &&
  Boolean(element.closest('dialog, input, textarea') ?? element.shadowRoot?.activeElement)

function perform(store: StoreApi<Store>, direction: Direction): void {
  // A field shows what was typed until it is left.
  const field = document.activeElement
  if (field instanceof HTMLElement && field.matches('input, textarea')) {
    field.blur()
    field.focus()
  }
  undoOrRedo(store, direction)
}

/** The browser's own Undo knows only of typing, and would delete words even from a field that has been left. */
export function useUndoKeys(isEditing: boolean): void {
  const store = useAppStore()
  useEffect(() => {
    if (!isEditing) return
    const listening = new AbortController()
    const onKey = (event: KeyboardEvent): void => {
      const direction = directionOf(event)
      if (!direction || event.defaultPrevented || hasOwnUndo(event.target as Element)) return
      event.preventDefault()
      perform(store, direction)
    }
    // The browser's menu sends no key.
    const onInput = (event: InputEvent): void => {
      const direction = INPUT_TYPES[event.inputType]
      if (!direction || !(event.target as Element).closest(EDITORS)) return
      event.preventDefault()
      if (!hasOwnUndo(document.activeElement ?? document.body)) perform(store, direction)
    }
    addEventListener('keydown', onKey, { signal: listening.signal })
    addEventListener('beforeinput', onInput, { signal: listening.signal })
    return () => listening.abort()
  }, [store, isEditing])
}
