import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { hostSelection } from './document.ts'

export const entry: LibraryEntry = {
  position: 23,
  lecture: { id: 'ordering', position: 2 },
  document: hostSelection,
  terms: [
    'load balancing',
    'load sharing',
    'host selection',
    'idle workstation',
    'processor allocation',
    'distributed scheduling',
    'job placement',
    'sender-initiated',
    'herd effect',
    'thundering herd',
    'stale load information',
    'resource discovery',
    'least loaded',
    'anycast',
  ],
  moment: {
    step: 'idlest',
    says: 'The idle host replies first because its program manager did not wait for the CPU.',
  },
  code: [
    'execution/model/host-user.ts',
    'execution/model/program-manager.ts',
    'execution/model/run-server.ts',
  ],
  mutants: [
    mutant('retransmission timer', 'commands-finish', {
      kernel: { retransmitMs: 600_000 },
      faults: ['0ns:lose:U1.user/send1/SEND.1'],
      untilMs: 100_000,
    }),
    mutant.withoutFaults('querying the hosts', 'willing-host', {
      parameters: { policy: 'polled' },
      args: { 'program-manager': { policy: 'delayed' } },
    }),
    mutant('no second start', 'starts-once', {
      parameters: { unsure: 'elsewhere', happens: 'host-dies' },
    }),
    mutant('offers without reservations', 'reserves-nothing', { parameters: { offer: 'place' } }),
  ],
}
