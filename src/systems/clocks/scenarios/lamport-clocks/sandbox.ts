import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  buttons: [
    // In this order, alternate presses make concurrent events.
    { label: '{machine} does local work', calls: ['P1:local', 'P3:local', 'P2:local'] },
    {
      label: '{machine} sends to {argument}',
      calls: ['P1:send P2', 'P2:send P3', 'P3:send P1'],
    },
  ],
  reasons: ['takes the maximum', 'does not catch up', 'rejects the message'],
  questions: [
    {
      question:
        'Select a process’s line to send a message to any other. Can two concurrent events have different timestamps?',
      answer:
        'Yes. No message connects P3’s event with the others, yet its timestamp is 1, and that of P1’s send is 2. A lower timestamp does not prove that an event happened before another.',
      steps: ['P1:local', { afterMs: 1, do: 'P1:send P2' }, 'P3:local'],
      shows: ['P1’s message carries the timestamp 2', 'P3’s local event has the timestamp 1'],
    },
  ],
}
