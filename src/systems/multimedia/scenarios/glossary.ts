import type { GlossaryEntry } from '../../../document/library-entry.ts'

export const glossary: readonly GlossaryEntry[] = [
  {
    term: 'Playout buffer',
    aliases: ['jitter buffer'],
    definition:
      'Holds each frame until a fixed time after its capture, hiding variations in delay.',
    lessons: ['late-is-lost'],
  },
  {
    term: 'Key frame',
    definition:
      'A video frame that can be decoded alone. A difference frame encodes only the change from the frame before.',
    lessons: ['late-is-lost'],
  },
  {
    term: 'Admission control',
    definition: 'Refusing new work unless the resources that it needs can be reserved.',
    lessons: ['stream-from-disk'],
  },
  {
    term: 'Earliest deadline first',
    aliases: ['EDF'],
    definition: 'A scheduling policy that always serves the request that is due soonest.',
    lessons: ['stream-from-disk'],
  },
]
