import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Two-phase commit lets one machine decide for all. Between its YES vote and the arrival of the decision, a participant depends on that machine, and holds locks that others need. This lesson asks what the participant can safely do if the coordinator falls silent in that interval.',
  prerequisites:
    'In two-phase commit, each participant logs PREPARED and votes. The transaction commits when the coordinator’s COMMIT record is on its disk. A lock keeps other transactions away from an item until the outcome is known.',
  readFirst: ['two-phase-commit'],
  assumptions:
    'A crash erases memory but not the log, and only C can read C’s log. A timeout tells a participant that no answer has come, but not why. C returns with its disk intact, here after five seconds, and no other machine takes over its role.',
  history:
    'Designers of distributed databases knew that their commit protocols had a period in which one unreachable process could hold up all the others, and Skeen analysed it in 1981. In 1985, Fischer, Lynch and Paterson showed in “Impossibility of Distributed Consensus with One Faulty Process” that this was no oversight. If messages can be delayed without limit, every deterministic commit protocol has such a period.',
  questions: [
    {
      question: 'What if C has not crashed, but is only cut off?',
      answer:
        'The participants see the same silence, and must wait in the same way. In the linked run, C has all the votes, and commits while it is cut off. Silence is therefore no evidence that the transaction has aborted.',
      step: 'problem',
      suggestion: { label: 'Partition C instead', set: { fault: 'partition' } },
      facts: [metricIs('decisionState', '=', 'committed'), metricIs('inDoubtMs', '>', 5000)],
    },
    {
      question: 'How long can the blocking last?',
      answer:
        'As long as the failure does, since the protocol sets no limit. If C is down for 20 s, a client waits about 20 s for x. If C’s log is lost for good, an operator has to find out or choose the outcome.',
      step: 'queue',
      suggestion: { label: 'Keep C down for 20 s', set: { rebootMs: 20000 } },
      facts: [metricIs('lockWaitMs', '>', 19000), metricIs('lockWaitMs', '<', 21000)],
    },
    {
      question: 'Why not give C a backup that takes over?',
      answer:
        'A backup helps only if it knows what C decided, so C must store the decision there before it tells anyone. The two must also never decide differently when they lose contact. That is the consensus problem. With a protocol such as Paxos and three copies of the coordinator, any two can finish the transaction once their messages arrive in time.',
    },
  ],
  readings: [
    cite('skeen1981', 'It shows what makes a commit protocol block.'),
    cite('kleppmannConsensus', 'It tells what transactions in doubt do to a running database.'),
    cite('gray2006', 'It replaces the single coordinator’s decision with Paxos.'),
  ],
}
