import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { processMigration } from './document.ts'

export const entry: LibraryEntry = {
  position: 44,
  lecture: { id: 'parallelism', position: 4 },
  document: processMigration,
  terms: [
    'process migration',
    'live migration',
    'pre-copy',
    'stop-and-copy',
    'code migration',
    'strong mobility',
    'virtual machine migration',
    'VM migration',
    'downtime',
    'freeze time',
    'dirty pages',
    'working set',
    'address space',
    'migration transparency',
    'forwarding address',
    'rebinding',
    'preemption',
    'eviction',
    'checkpoint',
  ],
  moment: {
    step: 'round',
    says: 'The program keeps running, and dirtying pages, while its memory is copied.',
  },
  code: [
    'migration/model/mover.ts',
    'migration/model/hand-over.ts',
    '../simulation/kernel/migration/migration.ts',
    '../simulation/kernel/migration/deferral.ts',
  ],
  claims: [
    {
      section: 'v-abstract',
      position: 2,
      text: 'The kernel also manages these processes and their memory.',
      step: 'thawed',
      basis:
        'We show this only in a migration, in which the kernels copy an address space, and stop and resume its processes.',
    },
  ],
  mutants: [
    mutant('retransmission timer', 'migration-finishes', {
      parameters: { addressSpaceKB: 64 },
      kernel: { retransmitMs: 600_000 },
      faults: ['0ns:lose:Old.mover/send3/SEND.1'],
      untilMs: 50_000,
    }),
    mutant('deleting the source copy', 'one-copy-runs', { parameters: { oldCopy: 'kept' } }),
    mutant('status query while in doubt', 'one-copy-runs', {
      parameters: { inDoubt: 'goes-on', happens: 'word-lost' },
    }),
    mutant('treating “no such process” as UNKNOWN', 'one-copy-runs', {
      parameters: { happens: 'word-lost' },
      args: { mover: { resumesIfGone: 'on' } },
      faults: ['1s:destroy:New.taker'],
    }),
    mutant('keeping the source copy while in doubt', 'program-kept', {
      parameters: { inDoubt: 'gives-up', happens: 'call-lost' },
    }),
    mutant('final copy', 'same-memory', { parameters: { rest: 'left' } }),
    mutant('migrating the duplicate filter', 'executed-at-most-once', {
      parameters: { answers: 'stay', happens: 'answer-lost' },
    }),
    mutant('reply-pending', 'counted-in-order', {
      parameters: { replyPending: 'off', method: 'freeze-and-copy' },
    }),
  ],
}
