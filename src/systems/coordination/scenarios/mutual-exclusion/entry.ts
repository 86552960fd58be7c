import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { exercise } from './exercise.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 105,
  lecture: { id: 'time', position: 5 },
  document,
  exercises: [exercise],
  terms: [
    'distributed mutual exclusion',
    'Ricart-Agrawala',
    'distributed lock',
    'lock server',
    'central server algorithm',
    'token ring algorithm',
    'deferred reply',
    'synchronization delay',
    'mutex',
  ],
  moment: { step: 'defer', says: 'The process with the earlier request defers its replies.' },
  practice,
  mutants: [
    mutant('deferring replies', 'exclusion', { parameters: { bug: 'no-deferral' } }),
    mutant('breaking ties', 'exclusion', { parameters: { bug: 'no-tie-break' } }),
    mutant('advancing the clock', 'exclusion', { parameters: { bug: 'no-clock' } }),
    mutant('one grant at a time', 'exclusion', {
      parameters: { algorithm: 'central', bug: 'always-grant' },
    }),
    mutant('the server’s queue', 'served', {
      parameters: { algorithm: 'central', bug: 'no-queue' },
    }),
    mutant('keeping the token while inside', 'exclusion', {
      parameters: { algorithm: 'ring', bug: 'early-pass' },
    }),
  ],
}
