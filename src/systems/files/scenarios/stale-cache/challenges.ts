import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

const SECOND_STORE = { kind: 'fileCommitted', where: { version: 2 } }

export const challenges: Challenge[] = [
  {
    id: 'two-versions-behind',
    goal: 'F uses callbacks. Make W2 read version 0 after version 2 has been stored, although the network is whole during that store.',
    hint: 'F sends INVALIDATE only to the workstations in its callback table. How could W2 leave that table without knowing it?',
    set: { opens: 0, fanOut: 'parallel' },
    seed: 1,
    budget: { faults: 1, actions: ['isolate', 'heal'] },
    metWhen: [
      {
        occurs: { ...SECOND_STORE, after: { kind: 'isolationEnded' } },
        says: 'Your partition is healed before F stores version 2.',
      },
      {
        occurs: {
          kind: 'fileOpened',
          entity: 'W2.user',
          where: { version: 0 },
          after: SECOND_STORE,
        },
        says: 'W2 reads version 0 after that store.',
      },
    ],
    explanation:
      'F could not reach W2 when version 1 was stored, so it gave up and dropped W2’s callback. At the next store it had no reason to tell W2, which still trusted its copy. Healing the network does not end this disagreement. That is why real callbacks expire, like a **lease**.',
    solution: [fault(1500, 'isolate', 'W2'), fault(4000, 'heal', 'cable')],
  },
]
