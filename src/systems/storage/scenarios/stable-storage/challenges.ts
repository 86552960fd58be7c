import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Challenge } from '../../../../scenario/document/schema/challenge-schema.ts'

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
      'S crashed after it had written disk 1, and before it had changed disk 2. Both checksums are right, so this Cleanup sees nothing to repair. The balance now depends on which disk is read. That is why Cleanup must also compare the copies.',
  },
  {
    id: 'bring-back-the-old-value',
    goal: 'Here Cleanup does not compare good copies, and S reads the balance after each restart. Make it read a new balance, and later the old one.',
    hint: 'First leave two good copies that differ. Which of them does a read use, and what would make S use the other?',
    set: { cleanupCompares: 'off', cutAfter: 0 },
    seed: 1,
    budget: { faults: 3, actions: ['crash', 'reboot', 'decay'] },
    metWhen: [
      {
        occurs: { kind: 'violation', entity: 'pair-equal' },
        says: 'A Cleanup leaves two good copies that differ.',
      },
    ],
    violates: ['never-back'],
    violationSays: 'A read returns an older balance than an earlier read did.',
    explanation:
      'A crash between the two writes left the new balance on disk 1 alone, and a read returned it. When that copy went bad, S fell back on disk 2, which still had the old balance. A Cleanup that compares the copies would have completed the write before anyone could read it.',
    solution: [
      fault(340, 'reboot', 'S'),
      { ...fault(420, 'decay', 'S/disk1'), amount: 1 },
      fault(430, 'reboot', 'S'),
    ],
  },
]
