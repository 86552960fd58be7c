import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: { typeSize: 14 },
  buttons: [
    { label: 'P1 proposes X', calls: ['P1:propose X'] },
    { label: 'P2 proposes Y', calls: ['P2:propose Y'] },
  ],
  reasons: ['adopts', 'proposes *, because', 'gives up ballot'],
  questions: [
    {
      question: 'If you press both buttons quickly, which value is chosen?',
      answer:
        'Here Y is chosen. The acceptors promise P2’s higher ballot before P1’s ACCEPT arrives, so P1 must try again, and then adopts Y.',
      steps: ['P1:propose X', { afterMs: 1, do: 'P2:propose Y' }],
      shows: ['P1 proposes X: Y is chosen', 'P2 proposes Y: Y is chosen', '↳ P1 adopts Y'],
    },
    {
      question: 'Can you get Y chosen after a majority has accepted X?',
      answer:
        'No, even if an acceptor crashes. Every majority includes an acceptor that reports X, and P2 must then propose X in place of Y.',
      steps: ['crash:A3; P1:propose X', 'reboot:A3; crash:A1; P2:propose Y'],
      shows: ['P2 proposes Y: X is chosen', '↳ P2 adopts X'],
    },
  ],
}
