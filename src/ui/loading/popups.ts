/** What opens beside something else. It brings Floating UI, and loads straight after a lesson's first picture. */
import { useEffect, useState } from 'react'
import { loadGlossary } from '../glossary/use-glossary.ts'
import { part } from './part.tsx'

export const OpenMenu = part(() => import('../act/open-menu.tsx').then((its) => its.OpenMenu))
export const Definition = part(() =>
  import('../glossary/definition.tsx').then((its) => its.Definition),
)

/** Requests the popups and the glossary when the page waits for nothing else, and tells whether they are still awaited. Each reports its failure when it is opened. */
export function useAwaitsPopups(isBusy: boolean): boolean {
  const [hasEnded, setHasEnded] = useState(false)
  useEffect(() => {
    if (isBusy || hasEnded) return undefined
    // The picture is still to be drawn in this task.
    const timer = setTimeout(() =>
      Promise.allSettled([OpenMenu.ahead(), Definition.ahead(), loadGlossary()]).then(() => setHasEnded(true)),
    )
    return () => clearTimeout(timer)
  }, [isBusy, hasEnded])
  return !hasEnded
}
