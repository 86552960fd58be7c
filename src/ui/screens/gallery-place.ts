/** Who comes back from a scenario finds the gallery as they left it. */
import { useEffect, useLayoutEffect, useReducer } from 'react'
import { loadSearchable } from '../library.ts'

interface Search {
  readonly words: string
  /** Which of the filters. */
  readonly filter: number
  /** What the stories say, by scenario, once it is loaded. */
  readonly told: Readonly<Record<string, string>>
}

let searched: Search = { words: '', filter: 0, told: {} }
let left: { readonly card: string; readonly top: number } | null = null

/** The stories are loaded once somebody searches; until then the cards' own words must do. */
export function useSearch(): readonly [Search, (part: Partial<Search>) => void] {
  const [search, change] = useReducer(
    (was, part: Partial<Search>) => ({ ...was, ...part }),
    searched,
  )
  const wanted = search.words !== ''
  useEffect(() => {
    searched = search
  }, [search])
  useEffect(() => {
    if (wanted)
      loadSearchable().then(
        (told) => change({ told }),
        () => undefined,
      )
  }, [wanted])
  return [search, change]
}

export function leaveBy(card: HTMLElement): void {
  left = { card: card.id, top: scrollY }
}

/** The browser would scroll back itself, but does so before the cards are there. */
export function useWhereLeft(shown: boolean): void {
  useLayoutEffect(() => {
    if (!shown || !left) return
    scrollTo({ top: left.top })
    document.getElementById(left.card)?.focus({ preventScroll: true })
    left = null
  }, [shown])
}
