import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, box, dot, machine, sign } from '../../../../document/thumbnail.ts'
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
  code: ['groups/model/group.ts'],
  thumbnail: [
    ...[18, 38, 56, 74, 94].flatMap((y) => arrow('rep', 34, y, 128, 56 + (y - 56) * 0.3)),
    ...[18, 38, 56, 74, 94].map((y) => dot('grp', 26, y, 4.5)),
    machine(186, 56, 100, 44),
    box('rep', 148, 46, 20, 20, 2),
    box('rep', 174, 46, 20, 20, 2),
    sign('full', 214, 56, 22),
  ],
  mutants: [
    {
      fix: 'the retransmission limit',
      kernel: { retriesMax: 100 },
      faults: ['1ms:cut:cable=15'],
      untilMs: 7000,
      check: 'queries-finish',
    },
  ],
}
