/** Asks the browser not to delete the site's storage when it needs room, or when the site has not been used for a while. */
import { create } from 'zustand'

/** Whether the browser has agreed. */
export const useIsPersistent = create<boolean>(() => false)

let hasAsked = false

/**
 * Call it when the user has stored work of their own. Firefox puts the question to the user, so a page asks only once.
 * A browser may refuse, and has no such function on plain HTTP, so a file or a link remains the safe copy.
 */
export function askForPersistentStorage(): void {
  if (hasAsked) return
  hasAsked = true
  globalThis.navigator?.storage?.persist?.().then(
    (isGranted) => useIsPersistent.setState(isGranted),
    () => undefined,
  )
}
