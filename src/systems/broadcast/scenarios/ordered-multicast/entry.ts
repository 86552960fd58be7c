import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { orderedMulticast } from './document.ts'
import { exercise } from './exercise.ts'
import { practice } from './practice.ts'

const SMALL = { letters: 2, lossPercent: 0, resilience: 1 }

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
    mutant('ACKs for inherited messages', 'prefix-logs', {
      parameters: { ...SMALL, replicas: 4 },
      args: { 'ordered-member': { inherited: 'counts-votes' } },
      faults: [
        '61ms:isolate:R1',
        '100ms:pause:R1=7000000',
        '615ms:heal:cable',
        '615ms:isolate:R3',
        '7.2206s:heal:cable',
        '7.2206s:isolate:R4',
      ],
    }),
    mutant('keeping the old history', 'survivors-agree', {
      parameters: { ...SMALL, replicas: 3 },
      args: { 'ordered-member': { oldHistory: 'erased' } },
      faults: ['23210134ns:pause:R1=1500000', '574383955ns:lose:*', '1546314295ns:pause:R2=800000'],
    }),
  ],
}
