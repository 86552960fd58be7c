/** Tells the picture's words which panels are on the screen. While the words are closed, nobody listens. */
import { createContext, useContext, useEffect } from 'react'
import type { Panel } from './scene.ts'

/** Returns the function that takes the panels back. */
export type ShowPanels = (svg: Element, panels: readonly Panel[]) => () => void

export const ShownPanels = createContext<ShowPanels | null>(null)

const latest = new WeakMap<Element, readonly Panel[]>()

/** What a drawing on the screen shows now. */
export const panelsIn = (svg: Element): readonly Panel[] => latest.get(svg) ?? []

export function useShownPanels(
  svg: { readonly current: Element | null },
  panels: readonly Panel[],
): void {
  const show = useContext(ShownPanels)
  useEffect(() => {
    if (!svg.current) return undefined
    latest.set(svg.current, panels)
    return show?.(svg.current, panels)
  }, [show, svg, panels])
}
