import { useSyncExternalStore } from 'react'

/** The windows that show a lesson as one page which scrolls. screens/narrow.css has the same query. */
export const NARROW_WINDOW =
  '(max-width: 44.9375em), (max-width: 63.9375em) and (orientation: portrait), (max-height: 29.9375em)'

/** Such a window has the picture beside the text if it also matches this query. */
const TURNED_WINDOW = '(min-width: 35em) and (orientation: landscape)'

export const PHONE_WINDOW = '(max-width: 34.9375em), (max-height: 29.9375em)'

/** Every frame asks several times, and a list keeps itself up to date. */
const mediaLists = new Map<string, MediaQueryList | undefined>()

export function isWindow(query: string): boolean {
  if (!mediaLists.get(query)) mediaLists.set(query, globalThis.matchMedia?.(query))
  return mediaLists.get(query)?.matches ?? false
}

export function watchWindow(onChange: () => void): () => void {
  addEventListener('resize', onChange)
  return () => removeEventListener('resize', onChange)
}

export const isNarrowWindow = (): boolean => isWindow(NARROW_WINDOW)

const isOneColumn = (): boolean => isNarrowWindow() && !isWindow(TURNED_WINDOW)

export const useIsOneColumn = (): boolean =>
  useSyncExternalStore(watchWindow, isOneColumn, isOneColumn)

/** The third argument lets a test render a component to a string. */
export const useIsNarrow = (): boolean =>
  useSyncExternalStore(watchWindow, isNarrowWindow, isNarrowWindow)
