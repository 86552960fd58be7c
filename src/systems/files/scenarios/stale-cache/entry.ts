import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, drum, line, machine } from '../../../../document/thumbnail.ts'
import { staleCache } from './document.ts'

export const entry: LibraryEntry = {
  position: 50,
  lecture: { id: 'replication', position: 4 },
  document: staleCache,
  terms: [
    'cache consistency',
    'cache coherence',
    'cache invalidation',
    'client caching',
    'stale data',
    'callback',
    'lease',
    'time to live',
    'TTL',
    'validation',
    'polling',
    'stateless server',
    'stateful server',
    'file sharing semantics',
    'push versus pull',
    'distributed file system',
  ],
  code: [
    'files/model/client-cache/cache.ts',
    'files/model/client-cache/server.ts',
    'files/model/client-cache/callbacks.ts',
  ],
  moment: {
    step: 'told',
    says: 'The server invalidates every other copy before it acknowledges a store.',
  },
  thumbnail: [
    ...[24, 56, 88].map((y) => machine(52, y, 44, 24)),
    drum(214, 56, 44, 58),
    line('dashl', 'M76 24 190 42M76 56H190'),
    ...arrow('rep', 190, 70, 78, 88),
  ],
  mutants: [
    { fix: 'validation or callback', parameters: { policy: 'none' }, check: 'current-at-open' },
    {
      fix: 'the restart notice',
      parameters: { restart: 'silent' },
      check: 'table-covers-belief',
      faults: [],
    },
    {
      fix: 'expiry of copies',
      parameters: { policy: 'time-out', timeoutSeconds: 1 },
      args: { 'cache-user': { timeoutSeconds: 600 } },
      check: 'stale-within-timeout',
      faults: [],
    },
    {
      fix: 'storing the whole file',
      args: { 'cache-server': { transfer: 'half' } },
      check: 'one-close',
      faults: [],
    },
    {
      fix: 'acknowledging invalidations',
      args: { promises: { acknowledge: 'off' } },
      check: 'file-requests-finish',
      faults: [],
      untilMs: 40_000,
    },
  ],
}
