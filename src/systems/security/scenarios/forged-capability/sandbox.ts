import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 50,
  unused: ['fBox', 'transfer', 'attack', 'reads'],
  buttons: [
    { label: 'Mallory reads the file', calls: ['Mallory:read'] },
    { label: 'Mallory forges the right to write', calls: ['Mallory:forge'] },
    { label: 'A gives B a read-only capability', calls: ['A:give B read-only'] },
  ],
  reasons: ['S accepts', 'refuses', 'S issues', 'new secret', 'gives up', 'calls again'],
  questions: [
    {
      question: 'Select Mallory, and write. What stops her, with and without a forgery?',
      answer:
        'Her genuine capability has a valid check, but lacks the right. If she adds the right, S expects another check, which she cannot compute without the secret R.',
      steps: ['Mallory:write 7', 'Mallory:forge'],
      shows: ['↳ S refuses * lacks the right', '↳ S refuses * does not match its rights'],
    },
    {
      question: 'Can Mallory give B more rights than she has? Select A: can it take them back?',
      answer:
        'She can pass on her own rights without asking A, but S adds none. A can revoke only all capabilities at once, by having S change R.',
      steps: ['Mallory:give B read-write', 'B:write 7', 'A:revoke', 'B:read'],
      shows: [
        'B may only read',
        '↳ S refuses B’s request, because the capability lacks the right',
        '↳ S chooses a new secret R',
        '↳ S refuses B’s request, * does not match',
      ],
    },
  ],
}
