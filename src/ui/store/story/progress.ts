/** Records how far the student has come in the library's lessons. */

import type { StoreApi } from 'zustand/vanilla'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import type { AppState, Store } from '../app-state.ts'
import { isAtTakeaway, isOnPage } from '../modes/mode.ts'
import { rememberStep } from '../progress.ts'
import { isReady } from '../runs/when-ready.ts'
import { hasStory } from '../scenario.ts'
import { stepHere } from './steps.ts'

/** The id of the page on screen, if that belongs to one of the library's own lessons. */
function pageOf(state: Store): string | undefined {
  const { screen, authored, base, embed, awaitedPage, waiting } = state
  if (screen !== 'scenario' || authored || base || embed || !hasStory(state)) return undefined
  if (!isOnPage(state) || awaitedPage || waiting.length > 0 || !isReady(state)) return undefined
  return isAtTakeaway(state) ? TAKEAWAY : stepHere(state)?.id
}

/** Only turning a page counts, so a link to the last page does not finish a lesson. */
export function recordProgress(store: StoreApi<Store>): void {
  let seen: { readonly document: AppState['document']; readonly page: string } | undefined
  store.subscribe((state) => {
    const { document } = state
    if (state.awaitedPage || document !== seen?.document) seen = undefined
    const page = pageOf(state)
    if (!document || page === undefined || page === seen?.page) return
    if (seen) rememberStep(document.id, page === TAKEAWAY ? null : page)
    seen = { document, page }
  })
}
