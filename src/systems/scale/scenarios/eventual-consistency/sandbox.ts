import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: { share: 0.46, typeSize: 13 },
  unused: ['removal'],
  buttons: [
    { label: 'A adds milk', calls: ['A:add milk'] },
    { label: 'B removes milk', calls: ['B:remove milk'] },
    { label: '{machine} reads the cart', calls: ['C:read', 'A:read', 'B:read'] },
  ],
  reasons: [
    'puts the * back',
    'a read asks no other',
    'removes nothing',
    'versions of the cart',
    'the later timestamp',
  ],
  questions: [
    {
      question:
        'If you isolate B, and it removes the milk while A adds it again, what is in the cart after the repair?',
      answer:
        'The milk stays. B’s tombstone names only the addition A1, which B had seen, so the concurrent addition A2 survives the merge.',
      steps: [
        'A:add milk',
        { after: 'B copies milk', do: 'isolate:B; B:remove milk; A:add milk' },
        { afterMs: 10, do: 'heal:cable' },
        { after: 'The replicas agree', do: 'B:read' },
      ],
      shows: ['accepted as A2', 'B puts the milk back', 'B reads “milk”'],
    },
    {
      question: 'Can a read miss an item that has just been added?',
      answer: 'Yes. C answers from its own copy, which is empty until gossip brings the milk.',
      steps: ['A:add milk', { afterMs: 1, do: 'C:read' }, { after: 'C copies milk', do: 'C:read' }],
      shows: ['C reads “empty”', 'C reads “milk”'],
    },
  ],
}
