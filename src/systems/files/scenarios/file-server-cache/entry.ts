import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, box, drum, line, machine } from '../../../../document/thumbnail.ts'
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
  thumbnail: [
    machine(52, 56, 52, 40),
    ...arrow('req', 82, 50, 118, 50),
    ...arrow('rep', 118, 62, 82, 62),
    ...[0, 1, 2, 3].flatMap((i) => [
      box(i === 2 ? 'ink' : 'box', 124 + i * 16, 38, 14, 16, 2),
      box(i === 0 ? 'ink' : 'box', 124 + i * 16, 58, 14, 16, 2),
    ]),
    line('dashl', 'M190 56h12'),
    drum(226, 56, 40, 52),
  ],
  mutants: [
    { fix: 'writing through', parameters: { writes: 'delayed' }, check: 'answered-survives' },
    {
      fix: 'replying with an error',
      args: { 'file-server': { omit: 'error-reply' } },
      check: 'file-requests-finish',
      faults: ['1100ms:wreck:F/disk'],
      untilMs: 40_000,
      parameters: { power: 'stays' },
    },
    {
      fix: 'the cache lookup',
      args: { 'file-server': { omit: 'disk-read' } },
      check: 'one-lookup-a-read',
      faults: [],
    },
    {
      fix: 'flushing in time',
      parameters: { writes: 'delayed', delaySeconds: 5 },
      args: { 'file-server': { delaySeconds: 60 } },
      check: 'dirty-within-delay',
      faults: [],
    },
  ],
}
