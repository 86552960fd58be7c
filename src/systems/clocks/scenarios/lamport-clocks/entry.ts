import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 102,
  lecture: { id: 'time', position: 2 },
  document,
  practice,
  terms: [
    'Lamport clock',
    'logical clock',
    'happened-before',
    'happens-before',
    'Lamport timestamp',
    'logical time',
    'concurrent events',
    'causality',
    'partial order',
    'space-time diagram',
  ],
  moment: { step: 'cones', says: 'An event has a past, a future and concurrent events.' },
  mutants: [
    mutant('logical time', 'clock_condition', { parameters: { clock: 'physical' } }),
    mutant('counting every event', 'clock_condition', { parameters: { tick: 'off' } }),
    mutant('advancing on receipt', 'clock_condition', { parameters: { receive: 'ignore' } }),
    mutant('accepting later timestamps', 'all_received', { parameters: { receive: 'reject' } }),
    mutant('breaking ties', 'total_order', { parameters: { ties: 'off' } }),
  ],
}
