import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

export const challenges: Challenge[] = [
  {
    id: 'choose-the-successor',
    goal: 'Make S5 take over from the leader S2, although the other three followers get every heartbeat.',
    hint: 'S5’s timer must run out, and each heartbeat resets it. How many heartbeats fit into its timeout? You can drop a message for one receiver.',
    seed: 1,
    budget: { faults: 3, actions: ['lose'] },
    metWhen: [
      {
        occurs: { kind: 'messageSent', entity: 'S2/heartbeat*', where: { fields: 'term=1' } },
        says: 'S2 leads term 1.',
      },
      { occurs: { kind: 'messageSent', entity: 'S5/heartbeat*' }, says: 'S5 becomes the leader.' },
      ...['S1', 'S3', 'S4'].map((receiver) => ({
        never: { kind: 'lost', entity: '*/heartbeat*', where: { receiver } },
        says: 'S1, S3 and S4 miss no heartbeat.',
      })),
    ],
    explanation:
      'S5 heard no heartbeat for a whole election timeout, and started an election in a higher term. A voter does not ask whether the old leader is still running, so S5 won although a majority could still hear S2. A wrong suspicion costs an election, but it is safe: each term still has at most one leader.',
    solution: [
      fault(265, 'lose', 'S2/heartbeat.2@S5'),
      fault(340, 'lose', 'S2/heartbeat.3@S5'),
      fault(415, 'lose', 'S2/heartbeat.4@S5'),
    ],
  },
]
