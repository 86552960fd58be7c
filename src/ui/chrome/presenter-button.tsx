/** Opens the presenter's window, and then offers to fill the projector's screen again. */
import { type ReactElement, useSyncExternalStore } from 'react'
import { Button } from '../controls/button.tsx'
import { useApp } from '../store/context.ts'

function watchFullScreen(changed: () => void): () => void {
  document.addEventListener('fullscreenchange', changed)
  return () => document.removeEventListener('fullscreenchange', changed)
}

const canFillScreen = (): boolean => document.fullscreenEnabled && !document.fullscreenElement

/** A browser may refuse, and the presentation works without. */
const fillScreen = (): void =>
  void document.documentElement.requestFullscreen().catch(() => undefined)

export function PresenterButton(): ReactElement {
  const open = useApp((s) => s.openPresenterWindow)
  const isOpen = useApp((s) => s.presenterWindow !== null)
  const offersFullScreen = useSyncExternalStore(watchFullScreen, canFillScreen) && isOpen
  return (
    <Button look="line" className="wide-only" onClick={offersFullScreen ? fillScreen : open}>
      {offersFullScreen ? 'Full screen' : 'Presenter'}
    </Button>
  )
}
