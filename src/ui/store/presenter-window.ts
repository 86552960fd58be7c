/** Opens the presenter's window. It stays empty here, and `src/ui/teaching/presenter` draws into it. */
import type { StoreApi } from 'zustand/vanilla'
import type { Store } from './app-state.ts'

const BLOCKED =
  'The browser has blocked the presenter’s window. Allow pop-ups for this page, and try again.'

/** A browser allows a new window only during a press, so nothing is loaded or awaited first. */
export function openPresenterWindow(store: StoreApi<Store>): void {
  const { presenterWindow, notify } = store.getState()
  if (presenterWindow && !presenterWindow.closed) return presenterWindow.focus()
  const opened = window.open('', '_blank', 'popup,width=1100,height=700')
  if (!opened) return notify({ sentence: BLOCKED })
  const stop = new AbortController()
  const close = (): void => {
    stop.abort()
    store.setState({ presenterWindow: null })
    opened.close()
  }
  // If either window is reloaded or left, nothing can draw into the presenter's any more.
  for (const each of [window, opened])
    each.addEventListener('pagehide', close, { signal: stop.signal })
  store.setState({ presenterWindow: opened })
}
