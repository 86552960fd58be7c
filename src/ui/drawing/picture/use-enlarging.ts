/** Enlarges a picture at the pointer by the wheel or a pinch, and moves the enlarged picture by a drag. */
import { type RefObject, useEffect, useEffectEvent } from 'react'
import { centredOn, type Enlargement, sharesOf } from './enlargement.ts'
import { withGestures } from './load-gestures.ts'

export interface Enlarging {
  readonly enlargement: Enlargement | null
  /** Whether a gesture can begin to enlarge, as in Present. Otherwise it only changes an enlarged picture. */
  readonly isDirect: boolean
  readonly onChange: (enlargement: Enlargement | null) => void
}

export function useEnlarging(
  ref: RefObject<HTMLDivElement | null>,
  enlarging: Enlarging | undefined,
): void {
  const latest = useEffectEvent(() => enlarging)
  useEffect(() => {
    const element = ref.current
    if (!element) return undefined
    const listening = new AbortController()
    const { signal } = listening
    withGestures(signal, ({ listenToEnlarging }) => listenToEnlarging(element, latest))
    // What has the focus must be in view.
    const onFocus = ({ target }: FocusEvent): void => {
      const { enlargement, onChange } = latest() ?? {}
      if (!enlargement || !(target instanceof SVGElement)) return
      const point = sharesOf(target.getBoundingClientRect(), element.getBoundingClientRect())
      if (point.some((share) => share < 0 || share > 1)) onChange?.(centredOn(enlargement, point))
    }
    element.addEventListener('focusin', onFocus, { signal })
    return () => listening.abort()
  }, [ref])
}
