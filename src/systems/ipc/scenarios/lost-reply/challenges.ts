import { fault, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

export const challenges: Challenge[] = [
  {
    id: 'execute-twice',
    goal: 'Here S keeps a filter entry for only 150 ms. Execute the request twice by dropping one message.',
    hint: 'The first reply is already lost. The server keeps its duplicate-filter entry for 150 ms, and the client retransmits every 100 ms.',
    set: { alienRetentionMs: 150 },
    budget: { faults: 1, actions: ['lose'] },
    metWhen: [{ ...metricIs('executions', '>=', 2), says: 'S executes the request twice.' }],
    explanation:
      'A’s first retransmission brought no reply either, so A sent another after 200 ms. By then S’s filter entry had **expired**, and S took the copy for a new request. An entry must outlive the client’s last retry.',
  },
  {
    id: 'refuse-a-new-request',
    goal: 'Here S checks boot numbers, so that it executes nothing twice. Make it refuse a request that it has never executed.',
    hint: 'S refuses a request that carries an old boot number. Even the first ADD carries one. How could that number be old by the time S looks at it?',
    set: { duplicateTable: 'volatile', storage: 'disk', binding: 'checked' },
    seed: 1,
    budget: { faults: 1, actions: ['crash', 'reboot'], at: ['S'] },
    metWhen: [
      {
        occurs: { kind: 'sendClose', where: { result: 'staleBinding' } },
        says: 'S refuses the request with a NACK.',
      },
      { ...metricIs('executions', '=', 0), says: 'S never executes the request.' },
    ],
    explanation:
      'A’s request was bound to boot 1, but S crashed before it had executed it. Without its filter, S cannot tell this request from one that it has executed, so it must refuse both. A gets the same NACK in either case: **at most once** is not exactly once.',
    solution: [fault(2.6, 'reboot', 'S')],
  },
]
