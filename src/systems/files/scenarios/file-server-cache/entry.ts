import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { fileServerCache } from './document.ts'

export const entry: LibraryEntry = {
  position: 49,
  lecture: { id: 'recovery', position: 4, afterClass: true },
  document: fileServerCache,
  terms: [
    'caching',
    'buffer cache',
    'block cache',
    'page cache',
    'server cache',
    'write-back',
    'write-behind',
    'write-through',
    'delayed write',
    'write policy',
    'hit ratio',
    'cache miss',
    'LRU',
    'cache replacement',
    'locality',
    'dirty block',
    'data loss',
    'fsync',
    'distributed file system',
  ],
  code: ['files/model/file-server/cached-blocks.ts', 'files/model/file-server/block-cache.ts'],
  moment: {
    step: 'hit',
    says: 'A cache hit needs no disk access.',
  },
  claims: [
    {
      section: 'structure',
      position: 6,
      text: 'The disk is becoming the bottleneck, while cheap memory allows large caches.',
      step: 'hit-and-miss',
      basis: 'The hit ratios come from an invented workload.',
    },
  ],
  mutants: [
    mutant('writing through', 'answered-survives', { parameters: { writes: 'delayed' } }),
    mutant('replying with an error', 'file-requests-finish', {
      args: { 'file-server': { omit: 'error-reply' } },
      faults: ['1100ms:wreck:F/disk'],
      untilMs: 40_000,
      parameters: { power: 'stays' },
    }),
    mutant.withoutFaults('the cache lookup', 'one-lookup-a-read', {
      args: { 'file-server': { omit: 'disk-read' } },
    }),
    mutant.withoutFaults('flushing in time', 'dirty-within-delay', {
      parameters: { writes: 'delayed', delaySeconds: 5 },
      args: { 'file-server': { delaySeconds: 60 } },
    }),
  ],
}
