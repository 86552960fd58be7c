/** Offers a new version of the stored site. */
import { type ReactElement, useEffect, useState } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { useApp } from '../../store/context.ts'
import { needsUpdate } from '../../store/links/needs-update.ts'
import {
  applyUpdate,
  checkForUpdate,
  IS_FULL_SITE,
  type UpdateCheck,
  useOffline,
} from './offline.ts'

/** Shown in the gallery only, so that it never interrupts a lesson. */
export function UpdateOffer(): ReactElement | null {
  const hasUpdate = useOffline((state) => state.hasUpdate)
  const isInNotice = useApp(needsUpdate)
  if (!hasUpdate || isInNotice) return null
  return (
    <div className="notice update-offer" role="status">
      <Offer lead="" />
    </div>
  )
}

const RESULTS: Readonly<Record<UpdateCheck | 'checking', string>> = {
  checking: 'Looking for an update…',
  found: '',
  none: 'This site has no newer version. Ask the sender which site to use.',
  failed: 'No update could be fetched. Check the connection and reload the page.',
  'not stored': IS_FULL_SITE
    ? 'If this page has been open for a while, reload it.'
    : 'This copy does not update itself.',
}

/** The text of a notice about a link or file that a newer version may open. */
export function UpdateNotice({ sentence }: { readonly sentence: string }): ReactElement {
  const hasUpdate = useOffline((state) => state.hasUpdate)
  const [result, setResult] = useState<keyof typeof RESULTS>('checking')
  useEffect(() => void checkForUpdate().then(setResult), [])
  // A version that was already waiting may be replaced by the check.
  if (hasUpdate && result !== 'checking') return <Offer lead={`${sentence} `} />
  return <p>{`${sentence} ${RESULTS[result]}`}</p>
}

function Offer({ lead }: { readonly lead: string }): ReactElement {
  const [blocked, setBlocked] = useState(false)
  return (
    <>
      <p>
        {blocked
          ? 'One Machine is open in another tab or window. Close that one, then update.'
          : `${lead}A new version of One Machine is ready.`}
      </p>
      <Button look="solid" onClick={async () => setBlocked(!(await applyUpdate()))}>
        Update now
      </Button>
    </>
  )
}
