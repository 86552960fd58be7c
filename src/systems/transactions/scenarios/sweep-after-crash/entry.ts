import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { sweepAfterCrash } from './document.ts'
export const entry: LibraryEntry = {
  position: 36,
  lecture: { id: 'transactions', position: 5, afterClass: true },
  document: sweepAfterCrash,
  terms: [
    'QuickSilver',
    'recovery management',
    'resource cleanup',
    'resource leak',
    'one-phase commit',
    'transaction manager',
    'hierarchical commit',
    'tree two-phase commit',
    'coordinator migration',
    'client crash',
    'orphaned resources',
    'volatile state',
  ],
  code: [
    'transactions/model/quicksilver/manager.ts',
    'transactions/model/quicksilver/resources.ts',
  ],
  moment: {
    step: 'sweep',
    says: 'One abort releases a window, a lock, a file and an update on three machines.',
  },
  claims: [
    {
      section: 'fault-tolerance',
      position: 6,
      text: 'Each action carries the identifier of its transaction.',
      step: 'tag',
    },
    {
      section: 'fault-tolerance',
      position: 13,
      text: 'The operating system can offer transactions as a basic service, as QuickSilver does.',
      step: 'sweep',
    },
  ],
  mutants: [
    mutant.withoutFaults('clean-up by transaction', 'nothing-bears-the-tid', {
      parameters: { cleanup: 'off' },
    }),
    mutant.withoutFaults('one-phase commit', 'commit-roles', {
      parameters: { failure: 'none' },
      args: { 'recovery-manager': { voters: 'all' } },
    }),
  ],
}
