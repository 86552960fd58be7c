import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 106,
  lecture: { id: 'time', position: 6 },
  document,
  terms: [
    'leader election',
    'bully algorithm',
    'ring election',
    'Chang-Roberts',
    'Garcia-Molina',
    'coordinator election',
    'two leaders',
    'split brain',
    'synchronous system',
  ],
  moment: { step: 'ring', says: 'The highest number so far travels around the ring.' },
  mutants: [
    mutant('a timeout above the longest round trip', 'unique', {
      parameters: { bug: 'short-timeout' },
    }),
    mutant('answering OK', 'unique', { parameters: { bug: 'no-ok' } }),
    mutant('a new election if no winner appears', 'agreed', { parameters: { bug: 'no-retry' } }),
    mutant('dropping lower numbers', 'agreed', {
      parameters: { algorithm: 'ring', bug: 'forward-all' },
    }),
    mutant('announcing the winner', 'agreed', {
      parameters: { algorithm: 'ring', bug: 'no-announcement' },
    }),
  ],
}
