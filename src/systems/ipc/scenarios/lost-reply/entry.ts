import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { withoutTimeout } from '../shared.ts'
import { lostReply } from './document.ts'
import { exercise } from './exercise.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 6,
  lecture: { id: 'rpc', position: 1 },
  document: lostReply,
  exercises: [exercise],
  practice,
  terms: [
    'RPC',
    'remote procedure call',
    'at-most-once',
    'at-least-once',
    'exactly-once',
    'idempotent',
    'retransmission',
    'invocation semantics',
    'call semantics',
    'delivery guarantees',
    'duplicate detection',
    'deduplication',
    'duplicate suppression',
    'reply cache',
    'request identifier',
    'idempotency key',
    'retry',
    'timeout',
    'message loss',
    'packet loss',
    'lost request',
    'two generals problem',
    'omission failure',
    'server crash',
    'reboot',
    'reliable communication',
    'RMI',
    'gRPC',
    'fault tolerance',
  ],
  moment: {
    step: 'duplicate-forgotten',
    parameters: { duplicateTable: 'off' },
    says: 'Without a duplicate filter, the server executes the retransmission too.',
  },
  code: [
    '../simulation/kernel/v/send.ts',
    '../simulation/kernel/v/retransmit.ts',
    '../simulation/kernel/v/aliens.ts',
    'ipc/model/account.ts',
  ],
  mutants: [
    mutant('duplicate filter', 'executed-at-most-once', { parameters: { duplicateTable: 'off' } }),
    mutant('duplicate filter that survives a reboot', 'executed-at-most-once', {
      parameters: { duplicateTable: 'volatile' },
    }),
    withoutTimeout('3ms:crash:S'),
  ],
}
