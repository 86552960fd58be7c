import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  unused: ['operation', 'lossPercent', 'requests'],
  values: { storage: 'disk' },
  buttons: [
    { label: 'Add 5 to the balance', calls: ['A:add 5'] },
    { label: 'Read the balance', calls: ['A:get'] },
  ],
  reasons: [
    'S executes',
    'resends its stored reply',
    'for a new request',
    'S reads',
    'gives up',
    'loses the balance',
  ],
  questions: [
    {
      question: 'If you lose a reply, how often is 5 added?',
      answer:
        'It is added once. A sends its request again, but S finds it in the duplicate filter and only repeats the stored reply.',
      steps: ['A:add 5', { after: 'S sends REPLY', do: 'lose:{message}' }],
      shows: ['↳ S resends its stored reply', 'executed once and returns 105'],
    },
    {
      question:
        'Under Parameters, set the duplicate filter to “lost in a reboot”. What if you lose a reply, and reboot S before A’s timeout?',
      answer:
        'Then 5 is added twice. The balance is on disk, but the restarted S no longer recognises the request.',
      values: { duplicateTable: 'volatile' },
      steps: [
        'A:add 5',
        { after: 'S sends REPLY', do: 'lose:{message}' },
        { afterMs: 20, do: 'reboot:S' },
      ],
      shows: ['executed twice and returns 110', '✕'],
    },
  ],
}
