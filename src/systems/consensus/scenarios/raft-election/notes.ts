import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A replicated service is simplest when one leader orders all requests. When the leader falls silent, the others must replace it, without knowing whether it has crashed or is only cut off. If they simply assumed a crash, a partition could leave a leader in charge on each side. Raft needs an election whose result stays safe when that guess is wrong.',
  prerequisites:
    'You should know how heartbeats and timeouts detect failures. A majority means more than half of the servers.',
  readFirst: ['leader-election'],
  assumptions:
    'The set of servers is fixed. They may crash, pause or restart, but they never lie, and their disks survive. Messages may be lost, duplicated or late. Safety depends on no timing. To elect and keep a leader, however, a majority must be running, and must exchange messages in much less than an election timeout.',
  history:
    'Ongaro and Ousterhout designed Raft at Stanford because they found Paxos hard to understand and to build on. The extended version of their paper of 2014 says that they first planned to settle competing candidacies by giving each candidate a rank. Each repair of that scheme revealed new special cases, so they chose random timeouts, which are easier to understand.',
  questions: [
    {
      question: 'Why do clusters usually have an odd number of servers?',
      answer:
        'Five servers need three votes, and so can elect a leader with two servers down. Six need four votes, and also tolerate only two failures. To tolerate f crashes takes 2f + 1 servers, and one more adds cost without tolerating another.',
    },
    {
      question: 'What does a follower do when it is cut off?',
      answer:
        'It hears no heartbeat, so it starts one election after another, and its term climbs. It cannot win with only its own vote, and the others keep their leader. When it returns, however, its high term forces that leader to step down, and causes a needless election.',
      step: 'heartbeats',
      suggestion: { label: 'Isolate the follower S5', action: 'isolate', target: 'S5' },
      facts: [metricIs('leadersElected', '=', 1), metricIs('highestTerm', '>', 8)],
    },
  ],
  readings: [
    cite('ongaro2014', 'Section 5.2 describes the election.'),
    cite('kleppmannConsensus', 'It shows what Raft’s terms share with Paxos’s ballots.'),
    cite(
      'etcdTuning',
      'It explains how to choose the heartbeat interval and the election timeout.',
    ),
  ],
}
