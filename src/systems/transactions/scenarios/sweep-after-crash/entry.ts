import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { box, dot, FOUR, line, sign } from '../../../../document/thumbnail.ts'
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
  thumbnail: [
    line('dashl', 'M135 26 42 76M135 26 104 76M135 26 166 76M135 26 228 76'),
    dot('boxc', 135, 26, 15),
    sign('crash', 135, 26),
    ...FOUR.flatMap((x) => [box('box', x - 18, 74, 36, 24, 3), dot('ink', x, 86, 5)]),
  ],
  mutants: [
    {
      fix: 'clean-up by transaction',
      check: 'nothing-bears-the-tid',
      parameters: { cleanup: 'off' },
      faults: [],
    },
    {
      fix: 'one-phase commit',
      check: 'commit-roles',
      parameters: { failure: 'none' },
      args: { 'recovery-manager': { voters: 'all' } },
      faults: [],
    },
  ],
}
