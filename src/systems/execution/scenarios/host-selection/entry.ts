import type { LibraryEntry } from '../../../../document/library-entry.ts'
import { arrow, box, dot, line, machine } from '../../../../document/thumbnail.ts'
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
  thumbnail: [
    ...[40, 78, 116, 154, 192, 230].flatMap((x) => [28, 84].map((y) => machine(x, y, 30, 24))),
    ...[40, 116, 154].map((x) => box('ink', x - 9, 23, 18, 10, 2)),
    ...[78, 154, 192, 230].map((x) => box('ink', x - 9, 79, 18, 10, 2)),
    dot('grp', 135, 56, 6),
    ...arrow('rep', 78, 42, 124, 54),
    ...arrow('rep', 230, 42, 148, 55),
    ...arrow('rep', 116, 70, 130, 62),
    line('dashl', 'M40 70 124 58M192 42 146 52'),
  ],
  mutants: [
    {
      fix: 'retransmission timer',
      check: 'commands-finish',
      kernel: { retransmitMs: 600_000 },
      faults: ['0ns:lose:U1.user/send1/SEND.1'],
      untilMs: 100_000,
    },
    {
      fix: 'querying the hosts',
      parameters: { policy: 'polled' },
      args: { 'program-manager': { policy: 'delayed' } },
      faults: [],
      check: 'willing-host',
    },
    {
      fix: 'no second start',
      parameters: { unsure: 'elsewhere', happens: 'host-dies' },
      check: 'starts-once',
    },
    {
      fix: 'offers without reservations',
      parameters: { offer: 'place' },
      check: 'reserves-nothing',
    },
  ],
}
