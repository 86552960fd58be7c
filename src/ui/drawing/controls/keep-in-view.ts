/** The ways in which a user scrolls. The scroll event alone would not do, because a change of the text or its size sends it too. */
const GESTURES = ['wheel', 'pointerdown', 'keydown']
const NEAR_PX = 8

/**
 * Keeps a line at the lower edge of a box while the box or its text changes, unless the user has scrolled away. If `first`
 * does not fit as well, that stays at the upper edge instead. Returns the function that stops it.
 */
export function keepInView(box: Element, line: Element, first?: Element): () => void {
  const follow = (): void => {
    const { top, bottom } = box.getBoundingClientRect()
    const toLine = Math.ceil(line.getBoundingClientRect().bottom - bottom)
    // scrollIntoView would also scroll the page, and so move the picture on a phone.
    box.scrollTop += first ? Math.min(toLine, first.getBoundingClientRect().top - top) : toLine
  }
  let isTouched = false
  let isReading = false
  const stop = new AbortController()
  const listen = (type: string, handle: () => void): void =>
    box.addEventListener(type, handle, { passive: true, signal: stop.signal })
  for (const type of GESTURES)
    listen(type, () => {
      isTouched = true
    })
  listen('scroll', () => {
    const distance = line.getBoundingClientRect().bottom - box.getBoundingClientRect().bottom
    isReading = isTouched && Math.abs(distance) > NEAR_PX
  })
  const onChange = (): unknown => isReading || follow()
  const [size, content] = [new ResizeObserver(onChange), new MutationObserver(onChange)]
  for (const each of [box, line]) size.observe(each)
  content.observe(box, { childList: true, subtree: true, characterData: true })
  follow()
  return () => {
    stop.abort()
    size.disconnect()
    content.disconnect()
  }
}

/** Scrolls as little as is needed to show an element. Unlike `scrollIntoView`, it never moves a page that embeds this one. */
export function bringIntoView(element: Element | null): void {
  for (let box = element?.parentElement; element && box; box = box.parentElement) {
    const isPage = box === document.documentElement
    const edges = isPage ? { top: 0, bottom: innerHeight } : box.getBoundingClientRect()
    const { scrollPaddingTop, scrollPaddingBottom } = getComputedStyle(box)
    const { top, bottom } = element.getBoundingClientRect()
    const toTop = top - edges.top - (Number.parseFloat(scrollPaddingTop) || 0)
    const toBottom = bottom - edges.bottom + (Number.parseFloat(scrollPaddingBottom) || 0)
    box.scrollTop += Math.min(toTop, Math.max(0, Math.ceil(toBottom)))
  }
}
