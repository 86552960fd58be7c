import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { optimisticPages } from './document.ts'

export const entry: LibraryEntry = {
  position: 54,
  lecture: { id: 'replication', position: 5, afterClass: true },
  document: optimisticPages,
  terms: [
    'optimistic concurrency control',
    'OCC',
    'optimistic locking',
    'backward validation',
    'read set',
    'write set',
    'write skew',
    'snapshot isolation',
    'shadow paging',
    'copy-on-write',
    'MVCC',
    'Amoeba File Service',
  ],
  moment: {
    step: 'merge',
    says: 'Two versions changed different pages, so the second is merged with the first.',
  },
  code: ['optimistic/model/tree-server.ts', 'optimistic/model/version.ts'],
  claims: [
    {
      section: 'structure',
      position: 9,
      text: 'Amoeba structures its files so that optimistic concurrency control is cheap.',
      step: 'sharing',
    },
  ],
  mutants: [
    mutant.withoutFaults('comparing the read set', 'serializable-versions', {
      parameters: { validation: 'writes', workload: 'write-skew' },
    }),
    mutant.withoutFaults('merging', 'serializable-versions', {
      parameters: { rounds: 1 },
      args: { 'tree-server': { merge: 'off' } },
    }),
    mutant.withoutFaults('an atomic test-and-set', 'one-chain', {
      parameters: { testAndSet: 'split' },
    }),
    mutant('block server recovery', 'pages-immutable', {
      args: { 'tree-block-server': { recovery: 'off' } },
      faults: ['1s:reboot:B'],
    }),
    mutant.withoutFaults('retrying after a conflict', 'bookings-finish', {
      args: { 'booking-clerk': { retry: 'off' } },
    }),
  ],
}
