import type { GlossaryEntry } from '../../../document/library-entry.ts'

const lessons = ['computer-room']
export const glossary: readonly GlossaryEntry[] = [
  {
    term: 'Cache line',
    definition:
      'The block of adjacent bytes that a processor cache fetches and invalidates as a unit.',
    lessons,
  },
  {
    term: 'Snooping',
    aliases: ['snoop', 'MSI'],
    definition:
      'Keeping caches coherent by having each watch the bus. Under MSI a copy is modified, shared or invalid.',
    lessons,
  },
  {
    term: 'False sharing',
    definition:
      'Coherence traffic between processors that write different variables in the same cache line.',
    lessons,
  },
]
