/** Opens a new scenario from a text that the page supplies. */
import type { StoreApi } from 'zustand/vanilla'
import type { Store } from '../../store/app-state.ts'
import { resolveInPage } from './resolving.ts'
import { openResolved } from './showing.ts'
import '../../store/links/own-document.ts'

export const FIRST_SYSTEM = 'whole-system'

/** The whole system begins with few enough machines for each to have a lane. */
export const emptyText = (system: string): string =>
  `system ${system}\n${system === FIRST_SYSTEM ? 'set pool=4 printers=0\n' : ''}\n`

/** The scenario on screen stays stored as it is. After `signal`, nothing opens. */
export async function openCopy(
  store: StoreApi<Store>,
  text: string,
  signal?: AbortSignal,
): Promise<void> {
  const read = await resolveInPage(text, undefined, signal).catch((error: Error) => error)
  if (signal?.aborted) return
  if (read instanceof Error) store.getState().notify({ sentence: read.message })
  else if (read.ok) openResolved(store, read)
  else store.getState().notify({ sentence: read.problems.map((each) => each.sentence).join(' ') })
}
