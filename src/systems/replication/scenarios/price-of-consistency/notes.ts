import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A file on one server is unavailable whenever that server is down, so we keep copies on several. But if a write must reach every copy, one crash stops all writes. If it may leave some out, a reader may find an old copy. Quorums let both reads and writes leave some replicas out, and still make every read find the last committed write.',
  prerequisites:
    'A client calls a server by sending a request and waiting for the reply. If no reply comes, it cannot tell whether the server has crashed or the network has failed. In a partition, the network splits into groups of machines that keep running, but cannot reach each other.',
  readFirst: ['lost-reply'],
  assumptions:
    'A replica may crash and restart, but has no Byzantine faults. It stores a version on its disk before it acknowledges it. Messages may be lost, duplicated or late, and the network may be partitioned. A timeout only makes a client try another replica or give up; it never makes a quorum smaller. The set of replicas is fixed. In the lesson’s steps, one writer on A numbers all versions, and each write replaces the whole file.',
  history:
    'David Gifford described weighted voting in a Xerox PARC report of 1979, and implemented it in a system called Violet. Each copy of a file has some number of votes, so that the votes and the two quorums can be chosen to suit the file. Amazon’s Dynamo, described in 2007, also lets each service choose N, R and W. But a shopping cart must accept writes even during failures, so Dynamo lets other machines stand in for unreachable replicas, and gives up the guaranteed overlap.',
  questions: [
    {
      question: 'Must a read always reach a majority?',
      answer:
        'No. It must reach more replicas than a write can miss. With W = 4, a write misses only one of the five, so R = 2 is enough and no read is stale. The price is that writes now tolerate only one crashed replica.',
      step: 'they-meet',
      suggestion: { label: 'Read two and write four', set: { r: 2, w: 4 } },
      facts: [metricIs('staleReads', '=', 0), metricIs('writesRefused', '=', 0)],
    },
    {
      question: 'If two replicas give the same answer, why ask a third?',
      answer:
        'Because both may have missed the same write. With W = 3 and R = 2, B asks S4 and S5. They agree on v0, although v1 has committed at the other three. A read is not a vote on the value: one replica with a higher version outweighs all the others.',
      step: 'they-meet',
      suggestion: { label: 'Read only two replicas', set: { r: 2 } },
      facts: [
        metricIs('staleReads', '>', 0),
        { occurs: { kind: 'copyReadEnded', entity: 'B/file', nth: 2, where: { version: 0 } } },
      ],
    },
    {
      question: 'Why not write to all replicas that answer, and read just one?',
      answer:
        'That protocol is called available copies. It works if a silent replica has really crashed, and catches up before it serves again. In a partition, however, S4 and S5 are still running. They miss A’s writes and go on answering B, which reads stale data.',
      step: 'refused',
      suggestion: { label: 'Use available copies', set: { scheme: 'available-copies' } },
      facts: [metricIs('staleReads', '>', 0)],
    },
  ],
  readings: [
    cite('gifford1979', 'It introduces read and write quorums.'),
    cite('kleppmannConsensus', 'It shows why quorums alone are not linearizable.'),
    cite('gilbert2002', 'It states and proves the CAP theorem.'),
  ],
}
