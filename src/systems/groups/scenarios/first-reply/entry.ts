import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { firstReply } from './document.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 18,
  lecture: { id: 'groups', position: 2 },
  document: firstReply,
  practice,
  terms: [
    'group Send',
    'first reply',
    'best-effort multicast',
    'unreliable multicast',
    '1-reliable',
    'group communication',
    'group RPC',
    'GetReply',
    'partial delivery',
    'hedged request',
    'delivery guarantees',
  ],
  moment: {
    step: 'half-way',
    says: 'Ten Sends have succeeded, yet the replicas disagree.',
  },
  code: [
    'groups/model/updater.ts',
    'groups/model/replica.ts',
    '../simulation/kernel/groups/group-send.ts',
    '../simulation/kernel/groups/group-reply.ts',
  ],
  mutants: [
    mutant('the retransmission limit', 'queries-finish', {
      kernel: { retriesMax: 100 },
      faults: ['1ms:cut:cable=40'],
      untilMs: 7000,
    }),
    mutant('discarding of late replies', 'late-reply-discarded', {
      parameters: { lateReplies: 'accepted' },
    }),
    mutant('matching a reply to its update', 'ok-means-applied', {
      parameters: { lateReplies: 'accepted' },
    }),
    mutant('duplicate table of the members', 'member-at-most-once', {
      parameters: { duplicates: 'off' },
    }),
  ],
}
