/** Places a popover beside something, within the part of the window that zoom and an on-screen keyboard leave visible. */
import {
  autoUpdate,
  flip,
  offset,
  type Placement,
  shift,
  size,
  type UseFloatingReturn,
  useFloating,
} from '@floating-ui/react'
import { useLayoutEffect } from 'react'
import type { Anchor } from './anchor.ts'

const GAP = 8
const padding = 4

/**
 * The first of `placements` that has room is used. The popover's style sheet limits its size to `--room-width` and
 * `--room-height`.
 */
export function useFloatingBox(
  anchor: Anchor,
  [placement = 'bottom-start', ...fallbackPlacements]: readonly Placement[],
  onOpenChange: () => void = () => undefined,
): UseFloatingReturn {
  const floating = useFloating({
    open: true,
    onOpenChange,
    strategy: 'fixed',
    placement,
    whileElementsMounted: autoUpdate,
    middleware: [
      offset(GAP),
      flip({ fallbackPlacements, crossAxis: false, padding }),
      shift({ crossAxis: true, padding }),
      size({
        padding,
        apply: ({ elements: { floating }, availableWidth, availableHeight }) => {
          floating.style.setProperty('--room-width', `${availableWidth}px`)
          floating.style.setProperty('--room-height', `${availableHeight}px`)
        },
      }),
    ],
  })
  const { refs } = floating
  useLayoutEffect(() => {
    const box = refs.floating.current
    box?.showPopover?.()
    // A page that enters full screen covers the popovers that are already open.
    const raise = (): void => {
      box?.hidePopover?.()
      box?.showPopover?.()
    }
    document.addEventListener('fullscreenchange', raise)
    return () => document.removeEventListener('fullscreenchange', raise)
  }, [refs])
  useLayoutEffect(() => refs.setPositionReference(anchor), [refs, anchor])
  return floating
}
