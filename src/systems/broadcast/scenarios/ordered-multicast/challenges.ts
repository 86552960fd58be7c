import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

export const challenges: Challenge[] = [
  {
    id: 'reverse-the-order',
    goal: 'Make R4 receive B1 before A1, and yet deliver A1 first, by dropping two messages.',
    hint: 'Which machine decides the order of delivery, and what does it go by? Change that order first.',
    set: { replicas: 4, lossPercent: 0, letters: 1 },
    seed: 1,
    budget: { faults: 2, actions: ['lose'] },
    metWhen: [
      {
        occurs: {
          kind: 'held',
          entity: 'R4.member',
          where: { message: 'A1' },
          after: { kind: 'held', entity: 'R4.member', where: { message: 'B1' } },
        },
        says: 'A copy of B1 reaches R4 before any copy of A1.',
      },
      {
        occurs: { kind: 'logged', entity: 'R4.member', where: { position: 1, message: 'A1' } },
        says: 'R4 delivers A1 first.',
      },
    ],
    explanation:
      'B1’s first REQUEST was lost, so A1 reached the sequencer first and became #1. R4 missed #1, and held #2 back until it had filled the gap. The last arrows to R4 are copies that R1 has resent. A loss on the way to the sequencer can change the order for everyone. A loss on the way from it only delays delivery.',
    solution: [
      fault(20.4, 'lose', 'R3.member/letter1/REQUEST.1'),
      fault(21.4, 'lose', 'R2.member/letter1/ORDERED.1@R4'),
    ],
  },
]
