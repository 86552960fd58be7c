import type { Challenge } from '../../../../document/schema/challenge-schema.ts'
import { fault } from '../../../../document/shorthand.ts'

export const challenges: Challenge[] = [
  {
    id: 'accepted-but-not-chosen',
    goal: 'Let an acceptor accept Y, and yet get X decided, by dropping two messages.',
    hint: 'P1 goes on as soon as two acceptors have promised. Whose PROMISE comes too late? You can drop a message for one receiver.',
    seed: 1,
    budget: { faults: 2, actions: ['lose'] },
    metWhen: [
      {
        occurs: { kind: 'messageSent', where: { message: 'accepted', fields: "*'Y'*" } },
        says: 'An acceptor accepts Y.',
      },
      {
        occurs: { kind: 'nodeMarked', where: { label: 'decides X' } },
        says: 'A proposer decides X.',
      },
    ],
    explanation:
      'Only one acceptor accepted Y, so Y was never **chosen**. P1 got its majority of promises from the other two, heard of no value, and was free to propose X. Had two acceptors accepted Y in that ballot, every majority would have included one of them.',
    solution: [fault(6, 'lose', 'P2/accept.1@A1'), fault(6, 'lose', 'P2/accept.1@A2')],
  },
]
