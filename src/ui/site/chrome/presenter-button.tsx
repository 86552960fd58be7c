/** Opens the presenter's window, and then offers to fill the projector's screen again. */
import type { ReactElement } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { fillScreen, useCanFillScreen } from '../../drawing/controls/full-screen.ts'
import { useApp } from '../../store/context.ts'

export function PresenterButton(): ReactElement {
  const open = useApp((s) => s.openPresenterWindow)
  const isOpen = useApp((s) => s.presenterWindow !== null)
  const offersFullScreen = useCanFillScreen() && isOpen
  return (
    <Button look="line" className="wide-only" onClick={offersFullScreen ? fillScreen : open}>
      {offersFullScreen ? 'Full screen' : 'Presenter'}
    </Button>
  )
}
