import {
  type LibraryEntry,
  type Mutation,
  mutant,
} from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { practice } from './practice.ts'

const bug = (name: string, fix: string, check = 'leader_completeness'): Mutation =>
  mutant(fix, check, { parameters: { bug: name } })

export const entry: LibraryEntry = {
  position: 110,
  lecture: { id: 'consensus', position: 4 },
  document,
  terms: [
    'Raft',
    'log replication',
    'replicated state machine',
    'AppendEntries',
    'commit index',
    'election restriction',
    'Figure 8',
    'log matching',
    'leader completeness',
    'linearizable reads',
    'consensus',
    'etcd',
  ],
  moment: {
    step: 'diverge',
    says: 'A leader without a majority appends entries, but commits none.',
  },
  practice,
  mutants: [
    bug('no-check', 'the consistency check', 'log_matching'),
    bug('no-repair', 'the leader steps back', 'progress'),
    bug('no-restriction', 'the election restriction'),
    bug('old-terms', 'only entries of the current term commit by count'),
    bug('log-lost', 'the log is saved'),
    {
      ...bug('no-restriction', 'the election restriction, in a partition', 'state_machine_safety'),
      seed: 197,
      faults: ['68ms:isolate:S1,C1', '139ms:crash:S2', '139ms:heal:cable'],
    },
    bug('no-filter', 'a repeated request is skipped', 'linearizability'),
    bug('local-reads', 'reads go through the log', 'linearizability'),
  ],
}
