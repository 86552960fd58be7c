const MARGIN = 4

/** The part of the window that pinch zoom, toolbars and an on-screen keyboard leave visible. */
function visibleArea(): DOMRect {
  const view = window.visualViewport
  return view
    ? new DOMRect(view.offsetLeft, view.offsetTop, view.width, view.height)
    : new DOMRect(0, 0, innerWidth, innerHeight)
}

const between = (place: number, least: number, most: number): string =>
  `${Math.max(least + MARGIN, Math.min(place, most - MARGIN))}px`

/**
 * Keeps a fixed element as near to the wanted corner as the visible area allows, until the returned function is
 * called. Its style sheet limits its size to `--room-width` and `--room-height`.
 */
export function keepInView(
  element: HTMLElement,
  wanted: (visible: DOMRect) => readonly [left: number, top: number],
): () => void {
  const place = (): void => {
    const { style } = element
    const visible = visibleArea()
    style.setProperty('--room-width', `${visible.width - 2 * MARGIN}px`)
    style.setProperty('--room-height', `${visible.height - 2 * MARGIN}px`)
    const [left, top] = wanted(visible)
    style.left = between(left, visible.left, visible.right - element.offsetWidth)
    style.top = between(top, visible.top, visible.bottom - element.offsetHeight)
  }
  place()
  const observer = new ResizeObserver(place)
  observer.observe(element)
  const listening = new AbortController()
  for (const target of [window, window.visualViewport])
    for (const type of ['scroll', 'resize'])
      target?.addEventListener(type, place, { capture: true, signal: listening.signal })
  return () => {
    observer.disconnect()
    listening.abort()
  }
}
