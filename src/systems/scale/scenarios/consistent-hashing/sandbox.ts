import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  unused: ['key'],
  values: { saved: 'on' },
  buttons: [
    // The servers are called A to D under every scheme but Chord.
    {
      label: '{machine} looks up K{argument}',
      calls: ['N8:lookup 54', 'N42:lookup 24', 'N21:lookup 9', 'A:lookup 54', 'C:lookup 24'],
    },
    {
      label: '{machine} {operation}s the ring',
      calls: ['N26:join', 'N14:leave', 'N26:leave', 'N14:join', 'D:join', 'D:leave'],
    },
  ],
  reasons: ['as the owner', 'hands K* to *, because', 'asks nobody'],
  questions: [
    {
      question: 'Which keys move when a server joins or leaves the ring?',
      answer:
        'Only the keys between that server and its predecessor move. N26 takes K24 from its successor N32, and would hand it back if it left.',
      steps: ['N26:join'],
      shows: ['↳ N32 hands K24 to N26', 'now holds K24'],
    },
    {
      question:
        'No server here detects a crash, so a retry takes the same route. If you crash N42, what frees N8’s lookup of K54?',
      answer:
        'Here it is the restart of N42, after which the next retry gets through. Real Chord would time out, and try another finger.',
      steps: ['crash:N42; N8:lookup 54', { afterMs: 30, do: 'reboot:N42' }],
      shows: ['N56, by N8 → N42 → N51'],
    },
  ],
}
