import { taughtIn } from '../../../scenario/document/library-entry.ts'

export const glossary = [
  ...taughtIn(['primary-backup'], {
    'View server': {
      aliases: ['view service'],
      definition:
        'The machine that decides which servers are the primary and the backup. It numbers each such assignment, which is called a view.',
    },
    'State transfer':
      'Copying a service’s whole state to a replica that joins or has fallen behind.',
    'Split brain':
      'A state in which two machines both serve clients as the primary, usually because a partition separates them.',
    Fencing: {
      aliases: ['fencing token'],
      definition:
        'Keeping a replaced primary from acting: its requests carry the number of its view, and their receivers reject an old number.',
    },
  }),
  ...taughtIn(['paxos'], {
    Paxos:
      'A consensus protocol with two phases. A proposer collects promises from a majority of the acceptors, and then asks them to accept a value.',
    Proposer: 'In Paxos, a machine that begins ballots in order to get a value chosen.',
    Acceptor:
      'In Paxos, a machine that votes on proposals. It keeps its highest promise and its last accepted proposal on stable storage.',
    Ballot: {
      aliases: ['proposal number'],
      definition:
        'In Paxos, one numbered attempt to get a value chosen. No two proposers use the same number.',
      local: true,
    },
    'FLP result': {
      aliases: ['FLP impossibility'],
      definition:
        'The theorem of Fischer, Lynch and Paterson that no deterministic protocol always reaches consensus if delays are unbounded and one process may crash.',
    },
  }),
  ...taughtIn(['raft-election', 'raft-log'], {
    Raft: 'A consensus protocol in which an elected leader copies its log of commands to a majority of the servers.',
    Term: {
      definition:
        'In Raft, a numbered period that begins with an election and has at most one leader. A higher term overrules a lower one.',
      local: true,
    },
  }),
  ...taughtIn(['raft-election'], {
    'Election timeout':
      'How long a Raft server waits without hearing from a leader before it starts an election. It is drawn at random each time.',
    'Split vote':
      'An election in which several candidates share the votes, so that none has a majority.',
  }),
  ...taughtIn(['raft-log'], {
    'Election restriction':
      'Raft’s rule that a server votes only for a candidate whose log is at least as up to date as its own: its last entry has a later term, or the same term and no lower index.',
  }),
]
