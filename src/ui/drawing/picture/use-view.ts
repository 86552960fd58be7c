/** Pan by dragging, scrolling sideways or Shift+arrows; zoom by pinching, Ctrl+wheel, + and −. */
import { type RefObject, useEffect, useEffectEvent } from 'react'
import { clamp } from '../../../base/arithmetic.ts'
import { withGestures } from './load-gestures.ts'
import type { View } from './scene.ts'
import type { Enlarging } from './use-enlarging.ts'

const PAN_KEYS: Readonly<Record<string, number>> = { ArrowLeft: 200, ArrowRight: -200 }
const ZOOM_KEYS: Readonly<Record<string, number>> = { '+': 1.25, '=': 1.25, '-': 0.8 }
const ZOOM_EXTENT: [number, number] = [0.6, 16]

/** Reports gestures as changes of `view`. */
export function useGestures(
  ref: RefObject<HTMLDivElement | null>,
  view: View,
  onChange: ((view: View | null) => void) | undefined,
  enlarging: Enlarging | undefined,
): void {
  const change = useEffectEvent(({ zoom, pan }: View) => {
    if (zoom !== view.zoom || pan !== view.pan)
      onChange?.(zoom === 1 && pan === 0 ? null : { zoom, pan })
  })
  const latest = useEffectEvent(() => ({
    view,
    isEnlarged: !!enlarging?.enlargement,
    onChange: change,
  }))
  const panBy = useEffectEvent((distance: number) =>
    change({ ...view, pan: Math.max(0, view.pan + view.zoom * distance) }),
  )
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const pan = event.shiftKey && PAN_KEYS[event.key]
    const factor = !event.ctrlKey && !event.metaKey && ZOOM_KEYS[event.key]
    // The page's keys then enlarge the whole picture.
    if (enlarging?.enlargement || (enlarging?.isDirect && factor)) return
    if (pan) panBy(pan)
    else if (factor) change({ ...view, zoom: clamp(view.zoom * factor, ...ZOOM_EXTENT) })
    else return
    event.preventDefault()
    event.stopPropagation()
  })
  const isEnabled = onChange !== undefined
  useEffect(() => {
    const element = ref.current
    if (!element || !isEnabled) return undefined
    const listening = new AbortController()
    const { signal } = listening
    const onWheel = (event: WheelEvent): void => {
      if (event.ctrlKey || Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return
      if (element.scrollWidth > element.clientWidth) return
      event.preventDefault()
      panBy(-event.deltaX)
    }
    element.addEventListener('keydown', onKey, { signal })
    element.addEventListener('wheel', onWheel, { signal, passive: false })
    withGestures(signal, ({ listenToView }) => listenToView(element, ZOOM_EXTENT, latest))
    return () => listening.abort()
  }, [ref, isEnabled])
}
