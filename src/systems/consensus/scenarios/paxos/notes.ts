import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Several servers keep copies of the same data, and two clients send different commands at the same moment. The copies stay equal only if all servers agree on which command comes next. One server could decide for all, but its crash would stop the service. Consensus asks for three things: at most one value is chosen (**agreement**), that value was proposed by somebody (**validity**), and a decision is reached in the end (**termination**).',
  prerequisites:
    'A timeout cannot tell a crashed machine from a slow one, or from one that a partition has cut off. A machine that restarts remembers only what it wrote to disk. It helps to have seen how two-phase commit blocks when its coordinator crashes.',
  readFirst: ['slow-or-dead', 'two-phase-commit'],
  assumptions:
    'A machine may crash and restart, but its disk survives, and it never lies. Messages may be lost, duplicated, reordered or delayed for any time, but are not corrupted. Every proposer knows the fixed set of acceptors. Agreement needs no assumption about timing. Termination needs a majority of acceptors that answer in time, and a proposer whose rival leaves it alone for long enough.',
  history:
    'Leslie Lamport published Paxos in “The Part-Time Parliament” in 1998. Readers found it hard, so in 2001 he wrote “Paxos Made Simple”, which derives the algorithm step by step from the properties that it must have. Its purpose is to keep replicated servers in step: they run one instance of consensus for each position in their sequence of commands. Fischer, Lynch and Paterson had shown in 1985 that a deterministic consensus protocol in an asynchronous system may fail to terminate, even if only one process can crash.',
  questions: [
    {
      question:
        'Why does a proposer’s crash not block Paxos, as a coordinator’s blocks two-phase commit?',
      answer:
        'The coordinator’s decision is on its own disk, which nobody else can read while it is down. A chosen value is on the disks of a majority, so any proposer can find it with a higher ballot. If P1 crashes after X is chosen, P2 finds X in phase 1, and decides X too.',
      step: 'accept',
      suggestion: { label: 'Crash P1 after X is chosen', action: 'crash', target: 'P1' },
      facts: [
        metricIs('values_chosen', '=', 1),
        metricIs('last_proposed', '=', 'X'),
        metricIs('undecided', '=', 0),
      ],
    },
    {
      question: 'Five acceptors are partitioned into three and two. Can both sides decide?',
      answer:
        'No. Both phases need three of the five. A proposer on the side with three acceptors can get a value chosen, while one on the other side keeps trying. When the partition heals, that proposer’s phase 1 reaches at least one of the three, and so it adopts their value.',
    },
    {
      question: 'Will a duel not end by itself?',
      answer:
        'It may, if a message happens to be early or late enough, but nothing in the protocol makes that happen. In the lesson’s duel, the delays hardly vary. The proposers begin {metric:ballots_begun@duel} ballots, and no value has been chosen when the run ends. With random backoff, both decide after {metric:ballots_begun@backoff} ballots in all.',
      step: 'duel',
      facts: [metricIs('values_chosen', '=', 0), metricIs('undecided', '=', 2)],
    },
  ],
  readings: [
    cite('lamport2001', 'It derives the algorithm from what it must guarantee.'),
    cite('kleppmannConsensus', 'It shows which other problems amount to consensus.'),
    cite('chandra2007', 'It tells what else was needed to use Paxos in Chubby.'),
  ],
}
