import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

export const challenges: Challenge[] = [
  {
    id: 'accepted-but-not-chosen',
    goal: 'Let an acceptor accept Y, and yet get X decided, by dropping at most three messages.',
    hint: 'P1 goes on as soon as two acceptors have promised. Whose PROMISE must not be among them? You can drop a message for one receiver.',
    seed: 1,
    budget: { faults: 3, actions: ['lose'] },
    metWhen: [
      {
        occurs: { kind: 'messageSent', where: { message: 'accepted', fields: "*'Y'*" } },
        says: 'An acceptor accepts Y.',
      },
      {
        occurs: { kind: 'messageSent', entity: 'P1/accept*', where: { fields: "*'X'*" } },
        says: 'P1 asks the acceptors to accept X. It is free to do so if neither of the first two promises that reach it reports a value.',
      },
      {
        occurs: { kind: 'nodeMarked', where: { label: 'decides X' } },
        says: 'A proposer decides X.',
      },
    ],
    explanation:
      'No ballot got a majority for Y, so Y was never **chosen**. P1 got promises from two acceptors that had accepted nothing, and was free to propose X. Had two acceptors accepted Y in one ballot, every later majority would have included one of them.',
    solution: [fault(6, 'lose', 'P2/accept.1@A1'), fault(6, 'lose', 'P2/accept.1@A2')],
  },
]
