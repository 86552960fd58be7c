/** What every Sandbox has of the text's editor. The rest loads when it is needed. */
import type { ReactElement } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { isNarrowWindow } from '../../drawing/controls/use-narrow.ts'
import { part } from '../../site/loading/part.tsx'
import type { AppState, Store } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { resolvedRunHere } from '../../store/resolved-run.ts'
import { showsCode } from '../../store/scenario.ts'

export const TextColumn = part(() => import('./text-column.tsx').then((its) => its.TextColumn))

export function withEditing(
  store: StoreApi<Store>,
  work: (editing: typeof import('./editing.ts')) => void,
): void {
  import('./editing.ts').then(work, () => store.getState().notify(loadFailure('The editor')))
}

/** A reader or a presenter only puts the run of a `compare` line away. An author removes the line. */
export function stopComparing(store: StoreApi<Store>, removesLine = false): void {
  const state = store.getState()
  const isAuthor = state.editsText || (state.ownScenario?.id && !state.presenting)
  if (state.comparison?.kind === 'text' && (removesLine || isAuthor))
    withEditing(store, ({ removeCompareLine }) => removeCompareLine(store))
  state.compare(null)
}

/** A reader needs the writer only after they have changed something. */
export function followTextOnDemand(store: StoreApi<Store>): void {
  const stop = store.subscribe((state) => {
    if (state.ownScenario?.text === undefined || !isClocked(state.mode)) return
    if (resolvedRunHere(state) && state.comparison?.kind !== 'value') return
    stop()
    withEditing(store, ({ followerOf }) => followerOf(store))
  })
}

/** A text names a system of the library. A Sandbox in a lecture, or among a teacher's steps, is kept with those. */
const offersText = (state: AppState): boolean =>
  isClocked(state.mode) &&
  !(state.authored || state.annotation || state.lecture || showsCode(state))

/** Unless they ask for it, only an author at a large window has the editor. A replay has the list. */
export function showsEditor(state: AppState): boolean {
  const { ownScenario: own, editsText, presenting, mode } = state
  if (!own || !offersText(state) || (isClocked(mode) && mode.isReplayed)) return false
  return editsText ?? (!!own.id && own.text !== undefined && !presenting && !isNarrowWindow())
}

/** Students get only the resolved text. What else the author's has, such as comments, must not be projected. */
const isPrivate = ({ presenting, ownScenario: own }: AppState): boolean =>
  presenting && own?.text !== own?.resolved?.text

export function EditAsText(): ReactElement | null {
  const store = useAppStore()
  const edit = (): void => withEditing(store, ({ editAsText }) => editAsText(store))
  return useApp((s) => offersText(s) && !isPrivate(s)) ? (
    <button type="button" onClick={movingFocus(edit)}>
      Edit as text
    </button>
  ) : null
}
