import { type LibraryEntry, mutant } from '../../../../document/library-entry.ts'
import { orderedMulticast } from './document.ts'
import { exercise } from './exercise.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 24,
  lecture: { id: 'ordering', position: 3 },
  document: orderedMulticast,
  exercises: [exercise],
  practice,
  terms: [
    'total order',
    'totally ordered multicast',
    'atomic multicast',
    'atomic broadcast',
    'sequencer',
    'total order broadcast',
    'message ordering',
    'event ordering',
    'state machine replication',
    'active replication',
    'replicated log',
    'FIFO order',
    'ABCAST',
    'Isis',
    'reliable broadcast',
    'uniform delivery',
    'group communication',
    'Amoeba',
    'PB',
    'BB',
    'Kaashoek',
    'failover',
  ],
  moment: {
    step: 'problem',
    says: 'Two members have the same two messages in different orders.',
  },
  code: [
    'broadcast/model/ordering/sequencer.ts',
    'broadcast/model/ordering/member.ts',
    'broadcast/model/ordering/reset.ts',
  ],
  mutants: [
    mutant.withoutFaults('resending in a new view', 'multicasts-delivered', {
      parameters: { happens: 'sequencer-crashes' },
      args: { 'ordered-member': { resubmit: 'off' } },
    }),
    mutant('order', 'prefix-logs', { parameters: { ordering: 'off' } }),
    mutant('wait for r acknowledgements', 'survivors-agree', {
      parameters: { acks: 'not-awaited', resilience: 1, happens: 'sequencer-crashes' },
    }),
    mutant.withoutFaults('copies before delivery', 'stored-before-delivery', {
      parameters: { acks: 'not-awaited', resilience: 1 },
    }),
  ],
}
