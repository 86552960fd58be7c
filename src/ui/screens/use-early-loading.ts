import { useEffect } from 'react'
import { requestDescriptions } from '../site/loading/early-requests.ts'
import { useApp } from '../store/context.ts'

/** Loads what the first picture needs while the run is being simulated, and not after it. */
export function useEarlyLoading(): void {
  const document = useApp((s) => s.document)
  useEffect(() => {
    if (document) requestDescriptions(document)
  }, [document])
}
