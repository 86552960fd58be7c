import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { twoPhaseCommit } from './document.ts'
import { exercise } from './exercise.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 32,
  lecture: { id: 'transactions', position: 1 },
  document: twoPhaseCommit,
  exercises: [exercise],
  practice,
  terms: [
    '2PC',
    'two-phase commit',
    'atomic commit',
    'atomic commitment',
    'distributed transaction',
    'distributed commit',
    'commit protocol',
    'coordinator',
    'participant',
    'cohort',
    'prepare',
    'voting phase',
    'decision phase',
    'vote request',
    'global commit',
    'abort',
    'presumed abort',
    'agreement',
    'transaction manager',
    'XA',
    'deadlock',
    'distributed deadlock',
    'concurrency control',
    'fault tolerance',
  ],
  code: [
    'transactions/model/commitment/coordinator.ts',
    'transactions/model/commitment/participant.ts',
    'transactions/model/commitment/watcher.ts',
  ],
  moment: {
    step: 'instant',
    says: 'One record on one disk, and all machines have committed; only one of them knows.',
  },
  claims: [
    {
      section: 'fault-tolerance',
      position: 7,
      text: 'A commit makes all the actions permanent.',
      step: 'instant',
    },
    {
      section: 'fault-tolerance',
      position: 8,
      text: 'An abort undoes them all.',
      step: 'aborted',
    },
  ],
  mutants: [
    mutant('asking for the decision', 'transactions-terminate', {
      args: { 'commit-watcher': { inquires: 'off' } },
      faults: ['120ms:crash:C', '1s:reboot:C'],
    }),
    mutant('forcing PREPARED before voting', 'commit-after-prepared', {
      parameters: { flaw: 'early-vote' },
      faults: ['70ms:crash:P3', '170ms:reboot:P3'],
    }),
    mutant.withoutFaults('forcing COMMIT before sending it', 'commit-record-decides', {
      parameters: { flaw: 'early-commit' },
    }),
    mutant('waiting for the decision', 'no-unilateral-abort', {
      parameters: { flaw: 'impatient' },
      faults: ['120ms:crash:C'],
    }),
  ],
}
