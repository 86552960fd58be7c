/** Shrinks a panel's type until its text fits, so that nobody has to scroll a projected or embedded lesson. */
import { type RefObject, useLayoutEffect } from 'react'

/** The style sheet sets the smallest size, and what a panel that is still crowded leaves out. The rest scrolls. */
const FACTORS = [1, 0.94, 0.88, 0.82, 0.76, 0.7]

export function useFittedText(panel: RefObject<HTMLElement | null>, factors = FACTORS): void {
  useLayoutEffect(() => {
    const element = panel.current
    if (!element) return
    const fit = (): void => {
      const boxes = [element, ...element.querySelectorAll('.step-text')]
      element.dataset.crowded = 'false'
      for (const factor of factors) {
        element.style.setProperty('--fit', String(factor))
        if (boxes.every((box) => box.scrollHeight <= box.clientHeight)) return
      }
      element.dataset.crowded = 'true'
    }
    const content = new MutationObserver(fit)
    content.observe(element, { childList: true, subtree: true, characterData: true })
    // An observer reports only while its own window is drawn.
    const size = new (element.ownerDocument.defaultView ?? window).ResizeObserver(fit)
    size.observe(element)
    return () => {
      content.disconnect()
      size.disconnect()
    }
  }, [panel, factors])
}
