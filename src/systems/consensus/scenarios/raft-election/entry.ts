import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { exercise } from './exercise.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 109,
  lecture: { id: 'consensus', position: 3 },
  document,
  exercises: [exercise],
  terms: [
    'Raft',
    'leader election',
    'term',
    'RequestVote',
    'split vote',
    'election timeout',
    'randomized timeout',
    'candidate',
    'votedFor',
    'consensus',
    'etcd',
  ],
  moment: { step: 'split', says: 'Two candidates split the votes of a term.' },
  practice,
  mutants: [
    mutant('random timeouts', 'one_leader', { parameters: { randomTimeouts: 'off' } }),
    mutant('a leader steps down', 'one_leader', { parameters: { stepDown: 'off' } }),
    mutant('one vote per term', 'election_safety', { parameters: { oneVote: 'off' } }),
    mutant('a voter counts once', 'election_safety', { parameters: { countOnce: 'off' } }),
    mutant('old votes are ignored', 'election_safety', { parameters: { checkTerm: 'off' } }),
    mutant('the term is saved', 'election_safety', { parameters: { saved: 'vote' } }),
    mutant('the vote is saved', 'election_safety', { parameters: { saved: 'term' } }),
  ],
}
