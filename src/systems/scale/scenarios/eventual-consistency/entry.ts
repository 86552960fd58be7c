import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { exercise } from './exercise.ts'

export const entry: LibraryEntry = {
  position: 111,
  lecture: { id: 'scale', position: 1 },
  document,
  exercises: [exercise],
  terms: [
    'eventual consistency',
    'CRDT',
    'anti-entropy',
    'gossip',
    'version vector',
    'last writer wins',
    'LWW',
    'Dynamo',
    'OR-set',
    'tombstone',
    'optimistic replication',
    'conflict resolution',
  ],
  moment: { step: 'crdt', says: 'Three concurrent writes merge into one cart.' },
  mutants: [
    mutant('keeping concurrent versions', 'adds_survive', {
      parameters: { merge: 'lww', removal: 'off' },
    }),
    mutant('merging operations instead of carts', 'removals_stay', {
      parameters: { merge: 'vectors' },
    }),
    mutant('tombstones', 'removals_stay', { parameters: { tombstones: 'off' } }),
    mutant('periodic anti-entropy', 'converged', { parameters: { gossip: 'once' } }),
  ],
}
