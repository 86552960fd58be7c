import type { Challenge } from '../../../../document/schema/challenge-schema.ts'
import { metricIs } from '../../../../document/shorthand.ts'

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
]
