import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { replyImplosion } from './document.ts'

export const entry: LibraryEntry = {
  position: 20,
  lecture: { id: 'groups', position: 4 },
  document: replyImplosion,
  terms: [
    'reply implosion',
    'ACK implosion',
    'feedback implosion',
    'incast',
    'receiver overrun',
    'buffer overflow',
    'receive buffers',
    'random delay',
    'jitter',
    'multicast scalability',
    'fan-in',
    'burst',
  ],
  moment: {
    step: 'taken',
    says: 'Replies arrive faster than the client can empty its buffers.',
  },
  code: [
    'groups/model/group.ts',
    '../simulation/hardware/network/net-device.ts',
    '../simulation/kernel/v/reply.ts',
  ],
  mutants: [
    mutant('the retransmission limit', 'queries-finish', {
      kernel: { retriesMax: 100 },
      faults: ['1ms:cut:cable=15'],
      untilMs: 7000,
    }),
  ],
}
