/** What opens beside something else. It brings Floating UI, and loads straight after a lesson's first picture. */
import { useEffect, useState } from 'react'
import { useApp } from '../store/context.ts'
import { isReady } from '../store/runs/when-ready.ts'
import { part } from './part.tsx'

export const OpenMenu = part(() => import('../act/open-menu.tsx').then((its) => its.OpenMenu))
export const Definition = part(() =>
  import('../glossary/definition.tsx').then((its) => its.Definition),
)

/** Requests the popups when a run is on screen, and tells whether they are still awaited. Each reports its failure when it is opened. */
export function useAwaitsPopups(): boolean {
  const hasPicture = useApp(isReady)
  const [hasEnded, setHasEnded] = useState(false)
  useEffect(() => {
    if (hasPicture)
      void Promise.allSettled([OpenMenu.ahead(), Definition.ahead()]).then(() => setHasEnded(true))
  }, [hasPicture])
  return hasPicture && !hasEnded
}
