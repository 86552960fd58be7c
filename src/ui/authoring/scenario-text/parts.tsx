/** What every Sandbox has of the text's editor. The rest loads when it is needed. */
import type { ReactElement } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { part } from '../../site/loading/part.tsx'
import type { AppState, Store } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { offersText } from '../../store/editing-text.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { resolvedRunHere } from '../../store/resolved-run.ts'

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
