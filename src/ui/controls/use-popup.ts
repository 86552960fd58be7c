import { type RefObject, useEffectEvent, useLayoutEffect, useRef } from 'react'
import { keepInView } from './keep-in-view.ts'

const GAP = 14

/** Shows a popover beside a point of the window, with the focus, until the user presses elsewhere. */
export function usePopup(
  x: number,
  y: number,
  close: () => void,
): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null)
  const onPress = useEffectEvent(
    ({ target }: Event) => ref.current?.contains(target as Node) || close(),
  )
  useLayoutEffect(() => {
    const [element, opener] = [ref.current, document.activeElement]
    if (!element) return undefined
    element.showPopover?.()
    const stopPlacing = keepInView(element, ({ right }) => {
      const width = element.offsetWidth
      return [x + GAP + width < right ? x + GAP : x - GAP - width, y + GAP]
    })
    element.focus({ preventScroll: true })
    const press = (event: Event): unknown => onPress(event)
    addEventListener('pointerdown', press, true)
    return () => {
      stopPlacing()
      removeEventListener('pointerdown', press, true)
      const hasFocus = element.contains(document.activeElement)
      if (hasFocus && opener instanceof SVGElement) opener.focus({ preventScroll: true })
    }
  }, [x, y])
  return ref
}
