import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { staleCache } from './document.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 50,
  lecture: { id: 'replication', position: 4 },
  document: staleCache,
  practice,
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
  claims: [
    {
      section: 'structure',
      position: 10,
      text: 'File systems are moving towards large caches, which they must keep consistent.',
      step: 'told',
    },
  ],
  mutants: [
    mutant('validation or callback', 'current-at-open', { parameters: { policy: 'none' } }),
    mutant.withoutFaults('the restart notice', 'table-covers-belief', {
      parameters: { restart: 'silent' },
    }),
    mutant('refusing a callback that RESTARTED has overtaken', 'current-at-open', {
      parameters: { byHand: 'on', restart: 'announced', workstations: 2 },
      args: { promises: { checkNotices: 'off' } },
      faults: [
        '1s:call:W2:open',
        '1018.3ms:pause:W2=450000',
        '1100ms:reboot:F',
        '2s:call:W2:close',
        '3s:call:W1:write new',
        '3500ms:call:W1:close',
        '5s:call:W2:open',
      ],
    }),
    mutant.withoutFaults('expiry of copies', 'stale-within-timeout', {
      parameters: { policy: 'time-out', timeoutSeconds: 1 },
      args: { 'cache-user': { timeoutSeconds: 600 } },
    }),
    mutant.withoutFaults('storing the whole file', 'one-close', {
      args: { 'cache-server': { transfer: 'half' } },
    }),
    mutant.withoutFaults('acknowledging invalidations', 'file-requests-finish', {
      args: { promises: { acknowledge: 'off' } },
      untilMs: 40_000,
    }),
  ],
}
