/** Keeps the reader's place in each view of the lab, while they are in another view or in a run. */
import { useLayoutEffect } from 'react'

/** By view. */
const queries = new Map<string, string>()
/** By query, so that another search or sweep begins at its top. */
const scrollPositions = new Map<string, number>()

export const lastQueryOf = (view: string): string | undefined => queries.get(view)

/** The browser restores the scroll position itself, but before the view has any content. */
export function usePlace(view: string, query: string, hasContent: boolean): void {
  useLayoutEffect(() => {
    queries.set(view, query)
    // A view is left by a link, and the page has scrolled by the time that the view is removed.
    const remember = (): void => void scrollPositions.set(query, scrollY)
    addEventListener('click', remember, true)
    return () => removeEventListener('click', remember, true)
  }, [view, query])
  useLayoutEffect(() => {
    if (hasContent) scrollTo({ top: scrollPositions.get(queries.get(view) ?? '') ?? 0 })
  }, [view, hasContent])
}
