import type { Challenge } from '../../../../document/schema/challenge-schema.ts'

export const challenges: Challenge[] = [
  {
    id: 'different-copies',
    goal: 'Here recovery repairs bad copies but does not compare good ones. Leave two good copies that differ, by crashing S and restarting it.',
    hint: 'A put writes one disk and then the other.',
    set: { cleanupCompares: 'off', cutAfter: 0 },
    budget: { faults: 1, actions: ['crash', 'reboot'] },
    violates: ['pair-equal'],
    violationSays: 'S restarts, and its Cleanup leaves two good copies that differ.',
    explanation:
      'S crashed after it had written disk 1, and before it had changed disk 2. Both checksums are right, so this Cleanup sees nothing to repair. If disk 1 decayed later, the old value would return. That is why Cleanup must also compare the copies.',
  },
]
