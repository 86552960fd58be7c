import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: { history: 'below', share: 0.5, typeSize: 14 },
  readyMs: 220,
  unused: ['happens', 'readPercent'],
  values: { writers: 'each', restart: 'on' },
  buttons: [
    { label: 'A writes x{n}', calls: ['A:write x{n}'] },
    { label: 'B reads', calls: ['B:read'] },
  ],
  reasons: ['returns v', 'commits v', 'cannot complete', 'gives up the write'],
  questions: [
    {
      question: 'How many replicas can crash before a read fails?',
      answer:
        'Two of the five can crash, because a read needs the answers of three. After a third crash, it fails.',
      steps: ['crash:S1; crash:S2; B:read', 'crash:S3; B:read'],
      shows: ['B*: v0', '↳ B cannot complete the read'],
    },
    {
      question: 'What does B read if it does not wait for the end of A’s write?',
      answer:
        'It may read either version, and here it reads the old one. Once the write has ended, every read quorum includes a replica with the new version.',
      steps: ['A:write x1; B:read', 'B:read'],
      shows: ['B*: v0 (overlaps a write)', 'B*: x1'],
    },
  ],
}
