import type { Challenge } from '../../../../document/schema/challenge-schema.ts'
import { fault } from '../../../../document/shorthand.ts'

const F2_IS_DOWN = 'F2 crashes before make begins, and stays down.'
const BUILD = { entity: 'W1*', where: { command: 4 } }

export const challenges: Challenge[] = [
  {
    id: 'build-without-f2',
    goal: 'Crash F2 before make begins at 2 s, and leave it down. Get the build to succeed all the same.',
    hint: 'Crash F2, and watch the other two file servers during the build. How many does a write need? The compilers wait for only about a second.',
    seed: 1,
    budget: { faults: 2, actions: ['crash', 'reboot'], at: ['F1', 'F2', 'F3'] },
    metWhen: [
      {
        occurs: { kind: 'commandBegun', ...BUILD, after: { kind: 'crash', entity: 'F2' } },
        says: F2_IS_DOWN,
      },
      { never: { kind: 'reboot', entity: 'F2' }, says: F2_IS_DOWN },
      {
        occurs: { kind: 'commandEnded', ...BUILD, where: { ...BUILD.where, status: 0 } },
        says: 'The build succeeds.',
      },
    ],
    explanation:
      'F1 also crashes in this run, and F3 alone is no **majority**. You restarted F1 before the build gave up, so F1 and F3 could save its results. The system can survive more than one crash, if a majority is running whenever it is needed. That is why the time to repair a server matters.',
    solution: [fault(1900, 'crash', 'F2'), fault(3600, 'reboot', 'F1')],
  },
]
