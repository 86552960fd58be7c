import type { Challenge } from '../../../../document/schema/challenge-schema.ts'
import { metricIs } from '../../../../document/shorthand.ts'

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
]
