/** Shows a notice if this version's run differs from the one that the opened link was made from. */

import type { StoreApi } from 'zustand/vanilla'
import { linkFingerprint, RUN_DIFFERS, runsDiffer } from '../../../sharing/links/same-run.ts'
import type { Opening, Store } from '../app-state.ts'
import { isSameRun } from '../changes/values.ts'
import { openedPage } from '../story/pages.ts'

/** Call it once the link is open. `isRevised` says that the link is to an earlier revision of its scenario. */
export function compareWithLink(
  store: StoreApi<Store>,
  { opening, isRevised }: { readonly opening: Opening; readonly isRevised: boolean },
): void {
  const theirs = opening.fingerprint
  // A page is shown as it is today.
  if (!theirs || openedPage(opening)) return
  const { document, authored } = opening.base ?? opening
  const mayBeEdited = !isRevised && !authored && document.protocol !== undefined
  const opened = store.getState().document
  const compare = (state: Store): void => {
    if (state.document !== opened || state.screen !== 'scenario') return unsubscribe()
    // Another run may come first, such as that of an answer's question.
    const { run, inputs } = state
    if (!run?.summary || run.inputs !== inputs) return
    if (!isSameRun(opening.document, inputs, opening.inputs)) return
    unsubscribe()
    if (runsDiffer(linkFingerprint(run.summary.fingerprint), theirs, mayBeEdited))
      state.notify({ sentence: RUN_DIFFERS })
  }
  const unsubscribe = store.subscribe(compare)
  compare(store.getState())
}
