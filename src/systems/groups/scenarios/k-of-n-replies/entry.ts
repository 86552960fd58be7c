import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { kOfNReplies } from './document.ts'

export const entry: LibraryEntry = {
  position: 19,
  lecture: { id: 'groups', position: 3 },
  document: kOfNReplies,
  terms: [
    'reliable multicast',
    'k-reliable',
    'all-reliable',
    'k of n',
    'end-to-end argument',
    'majority',
    'positive acknowledgement',
    'scatter-gather',
    'multicast retransmission',
    'group communication',
  ],
  moment: {
    step: 'enough',
    says: 'The kernel guarantees one reply; the application collects the rest.',
  },
  code: [
    'groups/model/updater.ts',
    'groups/model/replica.ts',
    '../simulation/kernel/groups/get-reply.ts',
  ],
  mutants: [
    mutant('the retransmission limit', 'queries-finish', {
      kernel: { retriesMax: 100 },
      faults: ['1ms:cut:cable=40'],
      untilMs: 7000,
    }),
    mutant('counting distinct members', 'k-distinct', { parameters: { counts: 'replies' } }),
    mutant('update numbers', 'counts-each-once', { parameters: { resend: 'not' } }),
  ],
}
