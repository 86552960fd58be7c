import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

export const challenges: Challenge[] = [
  {
    id: 'block-everyone',
    goal: 'Block all participants with one crash.',
    hint: 'A participant that has voted YES may not decide alone.',
    budget: { faults: 1, actions: ['crash'] },
    metWhen: [
      {
        occurs: { kind: 'voted', where: { vote: 'yes' }, nth: 3 },
        says: 'All three participants vote YES.',
      },
      { never: { kind: 'decided', entity: 'P*' }, says: 'No participant ever commits or aborts.' },
    ],
    explanation:
      'C crashed after it had asked all three to prepare, and before any had learned a decision. Having voted YES, none may decide alone, and asking each other would not help. They keep their locks until C returns: two-phase commit is a **blocking** protocol.',
  },
  {
    id: 'abort-after-yes',
    goal: 'Make all three participants vote YES and then abort, although no machine crashes.',
    hint: 'C can count only the votes that reach it, and does not wait for ever. A participant in doubt must hear from C before it can abort.',
    set: { fanOut: 'parallel' },
    seed: 1,
    budget: { faults: 1, actions: ['isolate', 'heal'] },
    metWhen: [
      {
        occurs: { kind: 'voted', where: { vote: 'yes' }, nth: 3 },
        says: 'All three participants vote YES.',
      },
      {
        occurs: { kind: 'decided', entity: 'P*', where: { decision: 'abort' }, nth: 3 },
        says: 'All three participants abort.',
      },
    ],
    explanation:
      'The partition kept a YES from reaching C, which gave up waiting and aborted. Any participant that was cut off from C stayed in doubt until the partition was healed. Three YES votes allow a commit, but only C’s COMMIT record makes one. That is why a participant in doubt may not commit on its own.',
    solution: [fault(70, 'isolate', 'P3'), fault(900, 'heal', 'cable')],
  },
]
