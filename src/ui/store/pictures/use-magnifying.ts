/** The two ways in which the picture on screen is magnified: by the user's enlargement, and by the browser's zoom. */
import { useSyncExternalStore } from 'react'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import type { Enlarging } from '../../drawing/picture/use-enlarging.ts'
import { useApp } from '../context.ts'
import { browserZoom, watchBrowserZoom } from './browser-zoom.ts'

/** A class cannot scroll, so in Present the picture always fits. In a narrow window it grows downwards instead. */
export function useMagnifying(): { enlarging: Enlarging; pageZoom: number } {
  const enlargement = useApp((s) => s.enlargement)
  const isDirect = useApp((s) => s.presenting)
  const onChange = useApp((s) => s.enlarge)
  const zoom = useSyncExternalStore(watchBrowserZoom, browserZoom, () => 1)
  const fits = useIsNarrow() || isDirect
  return { enlarging: { enlargement, isDirect, onChange }, pageZoom: fits ? 1 : zoom }
}
