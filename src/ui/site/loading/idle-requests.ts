/** What a lesson's first picture does without, and the user's first actions need. */
import { useEffect, useState } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { loadGestures } from '../../drawing/picture/load-gestures.ts'
import { loadGlossary } from '../../lesson/glossary/use-glossary.ts'
import type { Store } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { loadFailure } from '../../store/load-failure.ts'
import { ActionPanel, Definition, OpenMenu } from './idle-parts.ts'

/** A component reports its failure when it is shown. A gesture has no such moment. */
const requestAll = (store: StoreApi<Store>): Promise<unknown> =>
  Promise.allSettled([
    OpenMenu.ahead(),
    ActionPanel.ahead(),
    Definition.ahead(),
    loadGlossary(),
    loadGestures().catch(() => store.getState().notify(loadFailure('The picture’s zoom'))),
  ])

/** Makes the requests when the page waits for nothing else, and tells whether they are still awaited. */
export function useIdleRequests(isBusy: boolean): boolean {
  const store = useAppStore()
  const [hasEnded, setHasEnded] = useState(false)
  useEffect(() => {
    if (isBusy || hasEnded) return undefined
    // The picture is still to be drawn in this task.
    const timer = setTimeout(() => requestAll(store).then(() => setHasEnded(true)))
    return () => clearTimeout(timer)
  }, [isBusy, hasEnded, store])
  return !hasEnded
}
