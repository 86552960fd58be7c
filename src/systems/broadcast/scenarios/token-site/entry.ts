import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { tokenSite } from './document.ts'

export const entry: LibraryEntry = {
  position: 26,
  lecture: { id: 'ordering', position: 6, afterClass: true },
  document: tokenSite,
  terms: [
    'Chang–Maxemchuk',
    'reliable broadcast',
    'token site',
    'token passing',
    'rotating sequencer',
    'moving sequencer',
    'logical ring',
    'total order',
    'atomic broadcast',
    'message stability',
    'resiliency',
  ],
  moment: {
    step: 'one-packet',
    says: 'One packet acknowledges for all, assigns the sequence number and passes the token.',
  },
  code: [
    'broadcast/model/token-site/token.ts',
    'broadcast/model/token-site/gaps.ts',
    'broadcast/model/token-site/reformation.ts',
  ],
  mutants: [
    mutant.withoutFaults('failure detection', 'multicasts-delivered', {
      parameters: { happens: 'token-site-crashes' },
      args: { 'token-site': { tries: 1_000_000, retryMs: 5000 } },
      untilMs: 300_000,
    }),
    mutant.withoutFaults('a single token', 'prefix-logs', {
      parameters: { majority: 'not-required', happens: 'partition' },
    }),
    mutant.withoutFaults('copies before delivery', 'survivors-agree', {
      parameters: { delivery: 'at-once', happens: 'token-site-crashes' },
    }),
    mutant('token for a whole history only', 'token-complete', {
      parameters: { tokenGuard: 'unchecked', lossPercent: 10 },
    }),
    mutant('wait for L + 1 sites', 'held-by-resilience', { parameters: { delivery: 'at-once' } }),
    mutant('majority', 'majority-list', {
      parameters: { majority: 'not-required', happens: 'partition' },
    }),
    mutant('keeping the old history', 'survivors-agree', {
      parameters: { letters: 3, lossPercent: 0, sites: 3 },
      args: { 'token-site': { oldHistory: 'erased' } },
      faults: [
        '21862035ns:isolate:R2',
        '575506252ns:heal:cable',
        '575506252ns:isolate:R1',
        '575730436ns:heal:cable',
        '581599428ns:pause:R1=800000',
      ],
    }),
  ],
}
