import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: {
    history: 'below',
    share: 0.5,
    at: [
      [0.95, 1],
      [0, 0.15],
      [2, 0],
      [4, 0.15],
      [3.05, 1],
    ],
    typeSize: 12,
  },
  buttons: [{ label: '{machine} holds an election', calls: ['P1:elect', 'P2:elect'] }],
  reasons: ['wins, because', 'cannot get past'],
  questions: [
    {
      question: 'If you crash the winner, who wins the next election?',
      answer:
        'P4 wins, as the highest process that still runs. It tells the lower ones to give up, and gets no answer from P5.',
      steps: ['P5:elect', { after: 'P1 receives COORDINATOR', afterMs: 1, do: 'crash:P5' }],
      shows: ['P4 wins, because no higher process has answered'],
    },
    {
      question:
        'How many leaders are there if you isolate the winner instead? Does healing settle it, or only another election?',
      answer:
        'There are two, because the others cannot tell a partition from a crash. Healing settles it here: P4 steps down when it hears P5’s next heartbeat.',
      steps: [
        'P5:elect',
        { after: 'P1 receives COORDINATOR', afterMs: 1, do: 'isolate:P5' },
        { after: 'P4 wins', afterMs: 5, do: 'heal:cable' },
      ],
      shows: ['✕*P4 and P5 both lead', 'P4 steps down'],
    },
  ],
  deadEnds: [
    {
      when: 'does not resend the message',
      until: 'wins, because',
      afterRepair: true,
      says: 'The ring resends no message. If the election is stuck, ask the highest process for a new one, because the others may drop a lower number.',
    },
  ],
}
