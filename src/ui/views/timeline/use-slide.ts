/** When a step or command brings a new scale, the events slide to it from the old one. */

import { type RefObject, useLayoutEffect, useRef } from 'react'
import { clamp } from '../../../base/arithmetic.ts'
import { useAppStore } from '../../store/context.ts'
import { prefersNoAnimation } from '../../store/playback/lesson-playback.ts'
import type { TimelineScene } from './scene.ts'

const TIMING = { duration: 350, easing: 'ease-out' }

export function useSlide(
  ref: RefObject<SVGElement | null>,
  scene: TimelineScene,
  scrolls: boolean,
): void {
  const store = useAppStore()
  const last = useRef(scene)
  useLayoutEffect(() => {
    const old = last.current
    last.current = scene
    const { range, left, right } = scene
    const isSame = old.range.from === range.from && old.range.to === range.to
    // A gesture moves the view itself, and so does a sandbox's clock.
    if (isSame || scrolls || store.getState().timeRange || prefersNoAnimation()) return
    const factor = clamp((old.x(range.to) - old.x(range.from)) / (right - left), 0.3, 3)
    const shift = clamp(old.x(range.from), -right, right) - factor * left
    const clipPath = `inset(0 0 0 ${left - 8}px) view-box`
    for (const events of ref.current?.querySelectorAll('.timeline-events') ?? []) {
      events.animate({ transform: [`translateX(${shift}px) scaleX(${factor})`, 'none'] }, TIMING)
      events.parentElement?.animate({ clipPath: [clipPath, clipPath] }, TIMING)
    }
  }, [ref, scene, scrolls, store])
}
