import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, box, dot } from '../../../../document/thumbnail.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 45,
  lecture: { id: 'parallelism', position: 6, afterClass: true },
  document,
  terms: [
    'monitor',
    'rendezvous',
    'condition variable',
    'producer-consumer',
    'Mesa semantics',
    'Ada',
    'Modula-2+',
    'Algol 68',
    'implicit parallelism',
    'granularity',
    'fork-join',
    'synchronization',
  ],
  moment: {
    step: 'overtaken',
    says: 'A second consumer takes the item before the signalled one can.',
  },
  code: [
    'threads/model/notations.ts',
    'threads/model/producer-consumer.ts',
    'threads/model/tree-sum.ts',
  ],
  thumbnail: [
    dot('ink', 40, 56, 12),
    ...arrow('req', 58, 56, 100, 56),
    box('box', 106, 42, 28, 28),
    box('req', 136, 42, 28, 28),
    ...arrow('rep', 170, 50, 212, 30),
    ...arrow('rep', 170, 62, 212, 82),
    dot('ink', 230, 26, 12),
    dot('ink', 230, 86, 12),
  ],
  mutants: [
    {
      fix: 'WHILE around Wait',
      check: 'buffer-bounds',
      parameters: { waitingTest: 'if' },
      faults: [],
    },
    {
      fix: 'retest before taking an item',
      check: 'sequential-result',
      parameters: { waitingTest: 'if' },
      faults: [],
    },
    {
      fix: 'the monitor’s lock',
      check: 'mutual-exclusion',
      parameters: { producers: 2 },
      args: { 'parallel-sum': { lock: 'off' } },
      faults: [],
    },
    {
      fix: 'Signal',
      check: 'threads-finish',
      args: { 'parallel-sum': { signal: 'off' } },
      faults: [],
    },
  ],
}
