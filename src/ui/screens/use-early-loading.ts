import { useEffect } from 'react'
import { lessonsExpectedFor } from '../../registry/lessons.ts'
import { useGlossary } from '../glossary/use-glossary.ts'
import { useApp } from '../store/context.ts'

/** Loads what the first picture and its caption need while the run is being simulated, and not after it. */
export function useEarlyLoading(): void {
  const document = useApp((s) => s.document)
  useGlossary()
  useEffect(() => {
    // A failure is reported when the picture needs the description.
    for (const { load } of document ? lessonsExpectedFor(document) : [])
      load().catch(() => undefined)
  }, [document])
}
