import { fault, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'
import type { RecordPredicate } from '../../../../simulation/trace/predicate.ts'

const lostAt = (receiver: string): RecordPredicate => ({
  kind: 'lost',
  entity: 'A.client/send1/SEND.1',
  where: { receiver },
})
const ONLY_S3 = 'The first copy of UPDATE #1 is lost at S3, but reaches S1 and S2.'

export const challenges: Challenge[] = [
  {
    id: 'miss-unnoticed',
    goal: 'Make a member miss an update with one network partition, without causing a retransmission.',
    hint: 'A group Send returns with the first reply, so A needs to reach only one member.',
    set: { lossPercent: 0 },
    budget: { faults: 1, actions: ['cut', 'heal'] },
    metWhen: [
      { ...metricIs('membersMissedPercent', '>', 0), says: 'A member misses an update.' },
      { ...metricIs('retransmissions', '=', 0), says: 'A never retransmits.' },
    ],
    explanation:
      'Every update still reached a member that could answer A, and one ACK is enough to end a group Send. So A had no reason to retransmit, and nothing tells it that another member has fallen behind.',
  },
  {
    id: 'repair-by-loss',
    goal: 'Drop UPDATE #1 for S3 only. Then make S3 apply it after all, by dropping two more messages.',
    hint: 'S3 will not ask for the update. What would make A send it again?',
    set: { lossPercent: 0, members: 3, serviceSpreadMs: 20 },
    seed: 1,
    budget: { faults: 3, actions: ['lose'] },
    metWhen: [
      { occurs: lostAt('S3'), says: ONLY_S3 },
      { never: lostAt('S1'), says: ONLY_S3 },
      { never: lostAt('S2'), says: ONLY_S3 },
      {
        occurs: { kind: 'updateApplied', entity: 'S3*', where: { update: 1 } },
        says: 'S3 applies UPDATE #1.',
      },
    ],
    explanation:
      'Both ACKs were lost, so A timed out and multicast the update again. S3 applied it, while S1 and S2 recognised a duplicate. Three losses did less harm than one, because A retransmits only if it hears from nobody. A reliable multicast must notice each member that misses a message.',
    solution: [
      fault(2.6, 'lose', 'A.client/send1/SEND.1@S3'),
      fault(10.6, 'lose', 'A.client/send1/REPLY.1'),
      fault(20.7, 'lose', 'A.client/send1/REPLY.2'),
    ],
  },
]
