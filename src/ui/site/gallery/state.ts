/** Gallery state that outlives the screen, so that Back returns to the same search, scroll position and card. */
import { useLayoutEffect } from 'react'
import { create } from 'zustand'

export const useGallery = create(() => ({ query: '', filter: 0, opensFirst: false }))

let left: { readonly card: string; readonly top: number } | null = null

export function leaveBy(card: HTMLElement): void {
  left = { card: card.id, top: scrollY }
}

/** The browser restores the scroll position itself, but before the cards exist. */
export function useRestoredPosition(): void {
  useLayoutEffect(() => {
    // The link may belong to another screen.
    const card = left && document.getElementById(left.card)
    if (left && card) {
      scrollTo({ top: left.top })
      card.focus({ preventScroll: true })
    }
    left = null
  }, [])
}
