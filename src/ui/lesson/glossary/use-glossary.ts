import { glossary } from 'virtual:library'
import { create } from 'zustand'
import type { GlossaryEntry } from '../../../scenario/document/library-entry.ts'

type Glossary = readonly GlossaryEntry[] | 'loading' | 'failed'

/** The glossary, once `loadGlossary` has been called. */
export const useGlossary = create<Glossary>(() => 'loading')

export const loadGlossary = (): Promise<void> =>
  glossary().then(
    (module) => useGlossary.setState(module.default, true),
    () => useGlossary.setState('failed', true),
  )
