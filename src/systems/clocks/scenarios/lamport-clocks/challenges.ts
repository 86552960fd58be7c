import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

export const challenges: Challenge[] = [
  {
    id: 'raise-a-timestamp',
    goal: 'In this challenge’s own run, P3 sends with the timestamp 7. Delay one message to raise that to 8.',
    hint: 'P3 has only seven events, so its clock must skip a number. Which message could be ahead of P3’s clock, and which keeps it from being so? You can choose the length of a delay.',
    seed: 1,
    budget: { faults: 1, actions: ['delay'] },
    metWhen: [
      {
        occurs: { kind: 'messageSent', entity: 'P3/*', where: { fields: 'Tm=8,*' } },
        says: 'P3 sends a message with the timestamp 8.',
      },
    ],
    explanation:
      'P1’s second message overtook its first, and was ahead of P3’s clock, which skipped a number. The late message still added 1 when it arrived. P3 has the same seven events as before, and sends at the same instant. A Lamport timestamp measures the longest chain of events that leads to an event, and not the time.',
    solution: [{ ...fault(2, 'delay', 'P1/message.1'), amount: 12_000 }],
  },
]
