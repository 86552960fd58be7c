import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { computerRoom } from './document.ts'

export const entry: LibraryEntry = {
  position: 62,
  lecture: { id: 'internetworks', position: 3 },
  document: computerRoom,
  terms: [
    'multiprocessor',
    'MSI',
    'snooping',
    'false sharing',
    'cache coherence',
    'write-invalidate',
    'MESI',
    'SMP',
    'shared memory',
    'speed of light',
  ],
  moment: {
    step: 'false-sharing',
    says: 'A line bounces between caches that never use the same address.',
  },
  code: ['multiprocessor/model/caches.ts', 'multiprocessor/model/workload.ts'],
  claims: [
    {
      section: 'future',
      position: 10,
      text: 'The machines of a processor farm will be multiprocessors whose caches are kept coherent.',
      step: 'snoop',
    },
    {
      section: 'future',
      position: 11,
      text: 'Machines must stand close together to keep communication fast.',
      step: 'snoop',
      parameter: 'distanceMetres',
      disagreement:
        'Within a building, distance hardly matters. The signal’s travel time doubles the time of a call only at over 100 km.',
      basis:
        'The call has the software costs of 1988. With faster software, distance matters sooner.',
    },
  ],
  mutants: ['single-writer-or-readers', 'last-store-loaded', 'processors-finish'].map((check) =>
    mutant.withoutFaults('snooping', check, {
      parameters: { coherence: 'off', data: 'flag' },
    }),
  ),
}
