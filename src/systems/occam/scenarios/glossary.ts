import type { GlossaryEntry } from '../../../document/library-entry.ts'

const lessons = ['occam-channels']
export const glossary: readonly GlossaryEntry[] = [
  {
    term: 'Transputer',
    definition:
      'A 1980s processor with four serial links and a hardware scheduler, designed to run Occam.',
    lessons,
  },
  {
    term: 'Synchronous channel',
    aliases: ['unbuffered channel'],
    definition:
      'A channel without a buffer: whichever of sender and receiver comes first waits for the other.',
    lessons,
  },
  {
    term: 'PAR',
    definition:
      'The Occam construct that runs processes concurrently. SEQ runs them in order, and ALT takes whichever input is ready.',
    lessons,
    local: true,
  },
]
