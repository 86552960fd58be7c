import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 2200,
  settleMs: 20_000,
  unused: ['service', 'messagesPerCall'],
  values: { hops: 2 },
  crossingSeconds: 0.8,
  layout: { typeSize: 13 },
  omittedMarks: ['begins entry'],
  buttons: [
    { label: 'Send a datagram', calls: ['A:datagram'] },
    { label: 'Send on a circuit', calls: ['A:circuit'] },
  ],
  reasons: [
    'forwards the datagram',
    'sets up a',
    'uses its circuit',
    'does not resend to',
    'discards the packet',
    'drops the packet',
    'loses the packet',
    'refuses the circuit',
    'sends no data',
  ],
  questions: [
    {
      question: 'Crash G1, or cut its line. What becomes of a datagram now, and later?',
      answer:
        'Here G1 crashes. GA still forwards to it, and that datagram is lost. After two missed routing updates, GA changes to the longer route through D1 and D2.',
      steps: ['crash:G1; A:datagram', 'A:datagram'],
      shows: [
        'lost on the way to G1',
        '↳ GA forwards the datagram to D1',
        'delivered via GA, D1, D2 and GB',
      ],
    },
    {
      question: 'Does a circuit survive if you pause, crash G1 and restart it?',
      answer:
        'No. G1 learns its routes again from its neighbours, so a datagram gets through. But it has lost the circuit’s labels, and answers the circuit’s next packet with RESET.',
      steps: ['A:circuit', 'crash:G1; reboot:G1', 'A:datagram', 'A:circuit'],
      shows: [
        'datagram: delivered via GA, G1 and GB',
        'discarded by G1',
        '↳ G1 discards*no circuit with that label',
        'G1 sends RESET',
      ],
    },
  ],
}
