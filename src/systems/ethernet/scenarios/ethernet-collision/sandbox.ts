import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 0.001,
  unused: ['start', 'frames'],
  buttons: [
    { label: 'Send from S1', calls: ['S1:send'] },
    { label: 'Send from S2', calls: ['S2:send'] },
  ],
  reasons: ['backs off', 'does not resend', 'loses its frame', 'waits to send', 'gives up'],
  questions: [
    {
      question: 'How long after S1 can S2 send, and still cause a collision?',
      answer:
        'It can do so until S1’s signal reaches it, which takes about 11 µs on this cable. Here it sends after 10 µs, and the frames collide. After 12 µs it hears S1, and waits.',
      steps: [
        'S1:send',
        { afterMs: 0.01, do: 'S2:send' },
        'S1:send',
        { afterMs: 0.012, do: 'S2:send' },
      ],
      shows: ['backs off', '↳ S2 waits to send', 'arrives at attempt 1'],
    },
    {
      question:
        'Under Parameters, set the cable length to 10,000 m. If S2 sends just before S1’s signal reaches it, does S1 notice the collision?',
      answer:
        'No. On this cable of 10 km, S1 finishes its frame before S2’s signal reaches it. S1 hears no collision, so it does not resend the damaged frame.',
      values: { cableMetres: 10000 },
      steps: ['S1:send', { afterMs: 0.04, do: 'S2:send' }],
      shows: ['↳ S1 does not resend its frame', '✕'],
    },
  ],
}
