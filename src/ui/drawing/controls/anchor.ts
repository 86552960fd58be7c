/** What a popover opens beside. It is measured again whenever the popover is placed. */
export interface Anchor {
  getBoundingClientRect(): DOMRect
  /** The popover is placed again when this element moves. */
  readonly contextElement?: Element
}

/** A part of an element, given in the window's coordinates. It moves with the element, and stays if that is removed. */
export function anchorIn(element: Element, part = element.getBoundingClientRect()): Anchor {
  const first = element.getBoundingClientRect()
  let box = first
  return {
    contextElement: element,
    getBoundingClientRect: () => {
      if (element.isConnected) box = element.getBoundingClientRect()
      const scaleX = first.width ? box.width / first.width : 1
      const scaleY = first.height ? box.height / first.height : 1
      const [x, y] = [box.x + (part.x - first.x) * scaleX, box.y + (part.y - first.y) * scaleY]
      return new DOMRect(x, y, part.width * scaleX, part.height * scaleY)
    },
  }
}
