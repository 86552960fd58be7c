import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: { share: 0.48, typeSize: 13 },
  buttons: [
    {
      label: 'Start an election at {machine}',
      calls: ['S1:elect', 'S3:elect', 'S2:elect', 'S4:elect', 'S5:elect'],
    },
  ],
  paceMs: 15,
  history: 'timeline',
  reasons: ['becomes leader'],
  questions: [
    {
      question: 'How many servers can crash before no leader is elected?',
      answer:
        'Two of the five can crash, because the other three are still a majority. After a third crash, no candidate gets more than two votes.',
      steps: [
        'crash:S4; crash:S5; S1:elect',
        { after: 'S1 becomes leader', afterMs: 30, do: 'crash:S1; S2:elect' },
        { after: 'S2 receives YES' },
      ],
      shows: ['S1 becomes leader, because it counts 3 votes', 'S2*: waits for a majority'],
    },
    {
      question: 'Can two servers believe at the same time that they are the leader?',
      answer:
        'Yes, but in different terms. The isolated S1 still leads term 1, and will step down as soon as it hears of term 2.',
      steps: ['S1:elect', { after: 'S1 becomes leader', afterMs: 30, do: 'isolate:S1; S3:elect' }],
      shows: ['S1 leads term 1', 'S3 leads term 2'],
    },
  ],
}
