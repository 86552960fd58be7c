import type { Challenge } from '../../../../document/schema/challenge-schema.ts'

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
]
