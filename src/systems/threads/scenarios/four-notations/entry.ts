import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'

export const entry: LibraryEntry = {
  position: 45,
  lecture: { id: 'structure', position: 4, afterClass: true },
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
  claims: [
    {
      section: 'parallelism',
      position: 4,
      text: 'Conventional languages, such as Ada, can express parallel processes.',
      step: 'rendezvous',
    },
    {
      section: 'parallelism',
      position: 5,
      text: 'Other languages use parallelism internally, to run faster.',
      step: 'rendezvous',
      parameter: 'notation',
      basis:
        'Choose “implicit parallelism” to see a sum that divides itself. We invented the cost of a fork.',
    },
  ],
  mutants: [
    mutant.withoutFaults('WHILE around Wait', 'buffer-bounds', {
      parameters: { waitingTest: 'if' },
    }),
    mutant.withoutFaults('retest before taking an item', 'sequential-result', {
      parameters: { waitingTest: 'if' },
    }),
    mutant.withoutFaults('the monitor’s lock', 'mutual-exclusion', {
      parameters: { producers: 2 },
      args: { 'parallel-sum': { lock: 'off' } },
    }),
    mutant.withoutFaults('Signal', 'threads-finish', {
      args: { 'parallel-sum': { signal: 'off' } },
    }),
  ],
}
