import { outcome } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { fault, type Outcome } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

const F2_IS_DOWN = 'F2 crashes before make begins, and stays down.'
const BUILD = { entity: 'W1*', where: { command: 4 } }
const BEGUN_WITHOUT_F2 = { kind: 'commandBegun', ...BUILD, after: { kind: 'crash', entity: 'F2' } }
const BUILT = { kind: 'commandEnded', ...BUILD, where: { ...BUILD.where, status: 0 } }

export const BUILD_WITHOUT_F2: Outcome = outcome('The build succeeds without F2', {
  when: [{ never: { kind: 'reboot', entity: 'F2' } }, { occurs: BEGUN_WITHOUT_F2 }],
  witness: BUILT,
  text: 'F1 and F3 are a majority, so the compilers can save their results while both are running.',
})

export const challenges: Challenge[] = [
  {
    id: 'build-without-f2',
    goal: 'The build begins at 2 s, and F1 crashes at 3.2 s. Crash F2 before the build, leave it down, and get the build to succeed.',
    hint: 'Crash F2, and watch the other two file servers during the build. How many does a write need?',
    seed: 1,
    budget: { faults: 2, actions: ['crash', 'reboot'], at: ['F1', 'F2', 'F3'] },
    metWhen: [
      {
        occurs: BEGUN_WITHOUT_F2,
        says: F2_IS_DOWN,
      },
      { never: { kind: 'reboot', entity: 'F2' }, says: F2_IS_DOWN },
      {
        occurs: BUILT,
        says: 'The build succeeds. It waits only about a second for file servers.',
      },
    ],
    outcome: BUILD_WITHOUT_F2.title,
    explanation:
      'F1 also crashes in this run, and F3 alone is no **majority**. You restarted F1 before the build gave up, so F1 and F3 could save its results. The system can survive more than one crash, if a majority is running whenever it is needed. That is why the time to repair a server matters.',
    solution: [fault(1900, 'crash', 'F2'), fault(3600, 'reboot', 'F1')],
  },
]
