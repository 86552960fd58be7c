import type { Challenge } from '../../../../document/schema/challenge-schema.ts'
import { fault } from '../../../../document/shorthand.ts'

export const challenges: Challenge[] = [
  {
    id: 'commit-unseen',
    goal: 'Restart W1 so that its “echo hello > note” never finishes, and yet W2 reads the note. The Messages tab shows the write.',
    hint: 'Play until the servers are in doubt, and then go on one event at a time. When has W1 made its decision? A server that has not heard it must wait until W1 restarts.',
    seed: 1,
    budget: { faults: 1, actions: ['crash', 'reboot'], at: ['W1'] },
    metWhen: [
      {
        never: { kind: 'commandEnded', entity: 'W1*', where: { command: 1 } },
        says: 'W1’s echo never finishes.',
      },
      {
        occurs: { kind: 'textShown', entity: 'W2*', where: { output: 'hello*' } },
        says: 'W2 reads “hello”.',
      },
    ],
    explanation:
      'W1 crashed after it had written its decision to commit on its disk, but before it had told its user. From that write on, the note counts as saved. So a user whose machine crashes during a command cannot assume that the command had no effect.',
    solution: [fault(610, 'reboot', 'W1')],
  },
]
