import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { coordinatorInDoubt } from './document.ts'

export const entry: LibraryEntry = {
  position: 33,
  lecture: { id: 'transactions', position: 2 },
  document: coordinatorInDoubt,
  terms: [
    'blocking',
    'in doubt',
    'coordinator failure',
    'coordinator crash',
    '2PC',
    'two-phase commit',
    'atomic commit',
    'uncertainty period',
    'prepared state',
    'termination protocol',
    'heuristic decision',
    'unilateral abort',
    'locking',
    'locks',
    'liveness',
    'network partition',
    'distributed transaction',
  ],
  code: [
    'transactions/model/commitment/watcher.ts',
    'transactions/model/commitment/participant.ts',
    'transactions/model/commitment/coordinator.ts',
  ],
  moment: {
    step: 'queue',
    says: 'Every processor is idle, and two clients wait for a lock that only a dead machine can free.',
  },
  mutants: [
    mutant.withoutFaults('asking for the decision', 'transactions-terminate', {
      args: { 'commit-watcher': { inquires: 'off' } },
      untilMs: 50_000,
    }),
    mutant.withoutFaults('blocking after a YES vote', 'one-decision', {
      parameters: { participant: 'impatient', crashPoint: 'after-force' },
    }),
    mutant.withoutFaults('waiting for the decision', 'no-unilateral-abort', {
      parameters: { participant: 'impatient' },
    }),
    mutant.withoutFaults('holding locks while in doubt', 'in-doubt-holds-locks', {
      args: { 'commit-participant': { locks: 'until-voted' } },
    }),
  ],
}
