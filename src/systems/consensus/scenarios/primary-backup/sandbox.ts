import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: { history: 'below', share: 0.54, typeSize: 14 },
  values: { serials: 'on' },
  buttons: [
    { label: 'Write x = {n}', calls: ['C1:write {n}'] },
    { label: 'Read x', calls: ['C2:read'] },
  ],
  reasons: [
    'forwards the',
    'answers alone',
    'answers before',
    'makes * the primary',
    'does not replace',
    'rejects',
    'as a duplicate',
  ],
  questions: [
    {
      question: 'Is a write lost if the primary crashes?',
      answer:
        'Not once it has been answered, because the backup has confirmed it by then. V makes the backup S2 the primary, and the read finds x = 1 there.',
      steps: [
        'C1:write 1',
        { after: 'C1 writes x = 1', do: 'crash:S1' },
        { after: 'S2 receives INSTALLED', do: 'C2:read' },
      ],
      shows: ['V makes S2 the primary', 'C2 reads x = 1 from S2'],
    },
    {
      question:
        'If you isolate the primary instead, how many servers believe that they are the primary?',
      answer:
        'Two do, because S1 does not hear of the new view. Only S2 can answer, since S1 needs the confirmation of a backup that has left its view.',
      steps: [
        'isolate:S1,C2',
        { after: 'S2 receives INSTALLED', do: 'C1:write 1; C2:read' },
        { after: 'C1 writes x = 1' },
      ],
      shows: ['S1 forwards the read to S2', 'Read x: waits', 'written at S2'],
    },
  ],
}
