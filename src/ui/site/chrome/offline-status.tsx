import { type ReactElement, useRef, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { storeSite, useOffline } from '../loading/offline.ts'

/** Says whether the site is stored for offline use, and offers to store it. */
export function OfflineStatus(): ReactElement | null {
  const status = useOffline((state) => state.status)
  const [hasAsked, setHasAsked] = useState(false)
  const place = useRef<HTMLSpanElement>(null)
  if (status === 'unavailable') return null
  const ask = (): void => {
    // The button is about to go, and would take the focus with it.
    place.current?.focus()
    setHasAsked(true)
    storeSite()
  }
  const content = {
    stored: 'Available offline in this browser',
    storing: 'Storing the site for offline use…',
    absent: hasAsked ? (
      'The site could not be stored. Check the connection, reload the page and try again.'
    ) : (
      <Button look="line" onClick={ask}>
        Store for offline use
      </Button>
    ),
  }
  return (
    <span ref={place} tabIndex={-1} aria-live={hasAsked ? 'polite' : undefined}>
      {content[status]}
    </span>
  )
}
