/** Tells the picture's words which panels are on the screen. While the words are closed, nobody listens. */
import { createContext, useContext, useEffect } from 'react'
import type { Panel } from './scene.ts'

/** Returns the function that takes the panels back. */
export type ShowPanels = (svg: Element, panels: readonly Panel[]) => () => void

export const ShownPanels = createContext<ShowPanels | null>(null)

export function useShownPanels(
  svg: { readonly current: Element | null },
  panels: readonly Panel[],
): void {
  const show = useContext(ShownPanels)
  useEffect(() => (svg.current ? show?.(svg.current, panels) : undefined), [show, svg, panels])
}
