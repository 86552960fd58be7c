import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 1,
  unused: ['direction'],
  values: { trespass: 'none' },
  buttons: [
    { label: 'Read page 1', calls: ['W:read 1'] },
    { label: 'Write {n} to page 1', calls: ['W:write 1 {n}'] },
  ],
  reasons: [
    'transfer',
    'resends',
    'retransmits',
    'gives up',
    'earlier packet is missing',
    'outside the granted segment',
  ],
  questions: [
    {
      question: 'What if the reply that carries the page is lost?',
      answer:
        'W times out and repeats its request. F’s kernel has kept the reply with its page, and sends it again, so the read takes four packets instead of two.',
      steps: ['W:write 1 7', 'W:read 1', { after: 'F sends REPLY + page', do: 'lose:{message}' }],
      shows: ['reads 7 (4 packets)', '↳ F resends its stored reply'],
    },
    {
      question:
        'Under Parameters, set the page size to 4,096 bytes. If you read a page and lose DATA #2, which packets are sent again?',
      answer:
        'The lost packet and all that follow it are sent again. W drops what arrives after the gap, and its ACK tells F where to resume.',
      values: { pageBytes: 4096 },
      steps: ['W:read 1', { after: 'F sends DATA #2', do: 'lose:{message}' }],
      shows: ['↳ W drops DATA #3', '↳ F resends DATA #2', '(9 packets)'],
    },
  ],
}
