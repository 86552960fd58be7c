import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { stableStorage } from './document.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 30,
  lecture: { id: 'recovery', position: 2 },
  document: stableStorage,
  practice,
  terms: [
    'stable storage',
    'atomic write',
    'torn write',
    'disk mirroring',
    'RAID 1',
    'careful write',
    'careful replacement',
    'disk failure',
    'media failure',
    'bad block',
    'bit rot',
    'decay',
    'scrubbing',
    'redundancy',
    'durability',
    'crash recovery',
    'fault tolerance',
    'Lampson and Sturgis',
  ],
  moment: {
    step: 'problem',
    says: 'One copy is torn, the other is whole: what was there is not lost.',
  },
  code: ['storage/model/stable-storage/stable.ts', 'storage/model/stable-storage/careful.ts'],
  claims: [
    {
      section: 'fault-tolerance',
      position: 16,
      text: 'Stable storage uses copies of a disk block to make its writes atomic.',
      step: 'always-one',
    },
  ],
  mutants: [
    mutant.withoutFaults('a limit on rereading a bad block', 'stable-operations-finish', {
      args: { 'stable-store': { reads: 0 } },
      untilMs: 8000,
    }),
    mutant('checksums', 'checksum-heeded', { parameters: { checksums: 'off' }, faults: [] }),
    mutant('completing an interrupted write', 'never-back', {
      parameters: { cleanupCompares: 'off', cutAfter: 2.5 },
      faults: ['700ms:decay:S/disk1=1', '710ms:reboot:S'],
    }),
    mutant('second copy that waits', 'old-or-new', { parameters: { copies: 'concurrent' } }),
    mutant('comparison at recovery', 'pair-equal', { parameters: { cleanupCompares: 'off' } }),
  ],
}
