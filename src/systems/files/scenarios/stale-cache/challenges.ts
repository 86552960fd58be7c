import type { Challenge } from '../../../../document/schema/challenge-schema.ts'
import { fault, metricIs } from '../../../../document/shorthand.ts'

export const challenges: Challenge[] = [
  {
    id: 'stale-despite-callbacks',
    goal: 'Here F uses callbacks, and announces its restart. Cause a stale read all the same, by dropping at most three messages.',
    hint: 'F resends an INVALIDATE until its receiver answers. For which message does F not know who should answer? You can drop a multicast for one receiver.',
    set: { opens: 0, fanOut: 'parallel', restart: 'announced' },
    seed: 1,
    budget: { faults: 3, actions: ['lose'] },
    metWhen: [
      {
        ...metricIs('staleReads', '>', 0),
        says: 'A workstation opens an old version after a newer one has been stored.',
      },
    ],
    explanation:
      'A workstation missed every RESTARTED, and went on trusting a callback that F had forgotten. F could not notice that an answer was missing, because the crash had erased the list of holders. With callbacks, silence means that a copy is current, and lost messages look just like silence.',
    solution: [
      fault(4291, 'lose', 'F.files#2/send1/SEND.1@W2'),
      fault(4313, 'lose', 'F.files#2/send2/SEND.1@W2'),
      fault(4335, 'lose', 'F.files#2/send3/SEND.1@W2'),
    ],
  },
]
