import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { immutableVersions } from './document.ts'

export const entry: LibraryEntry = {
  position: 38,
  lecture: { id: 'replication', position: 2 },
  document: immutableVersions,
  terms: [
    'immutable files',
    'immutability',
    'Bullet server',
    'versioning',
    'file versions',
    'write-once',
    'whole-file transfer',
    'contiguous allocation',
    'snapshot',
    'multiversion',
    'MVCC',
    'object storage',
    'replication',
    'caching',
    'Amoeba',
  ],
  moment: {
    step: 'name',
    says: 'The new version is stored beside the old one, which a reader is still using.',
  },
  code: ['bullet/model/immutable-store/server.ts', 'bullet/model/version-users.ts'],
  claims: [
    {
      section: 'fault-tolerance',
      position: 17,
      text: 'An immutable object is easy to replicate, because its copies never change.',
      step: 'copied',
    },
    {
      section: 'structure',
      position: 11,
      text: 'Immutable versions are one way to keep caches consistent.',
      step: 'own-copy',
    },
  ],
  mutants: [
    mutant('giving up on a silent server', 'version-operations-finish', {
      kernel: { retriesMax: 10_000 },
      faults: ['3s:crash:F1'],
      untilMs: 320_000,
    }),
    mutant.withoutFaults('reading one version', 'one-version-a-read', {
      parameters: { files: 'in-place' },
    }),
    mutant.withoutFaults('marking named versions', 'reachable-kept', {
      parameters: { laterHours: 26 },
      args: { 'store-keeper': { nameCount: 0 } },
    }),
    mutant('a new version for each save', 'bytes-never-change', {
      parameters: { files: 'in-place' },
    }),
    mutant('answer after the disk', 'saved-survives', { parameters: { replyAfterDisk: 'off' } }),
  ],
}
