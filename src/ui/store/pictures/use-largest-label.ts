import { useLayoutEffect, useState } from 'react'
import { watchWindow } from '../../drawing/controls/use-narrow.ts'
import { useApp } from '../context.ts'
import { useMagnifying } from './use-magnifying.ts'

/** The heading's type is this many times the screen's, as --t-title in screens/lesson-screen.css says. */
const HEADING = 1.3

/**
 * No label of a picture is larger than the page's heading (px). Undefined where larger type is wanted: in Present, after
 * enlarging, and under the Share dialog, which exports the picture on screen.
 */
export function useLargestLabel(): number | undefined {
  const { enlarging, pageZoom } = useMagnifying()
  const isFree = useApp(
    (s) => s.presenting || s.dialog === 'share' || (s.diagramZoom?.zoom ?? 1) > 1,
  )
  const isLimited = !isFree && !enlarging.enlargement && pageZoom === 1
  const [size, setSize] = useState<number>()
  useLayoutEffect(() => {
    const screen = document.querySelector('.lesson-screen')
    if (!screen || !isLimited) return undefined
    const measure = (): void =>
      setSize(HEADING * Number.parseFloat(getComputedStyle(screen).fontSize))
    measure()
    return watchWindow(measure)
  }, [isLimited])
  return isLimited ? size : undefined
}
