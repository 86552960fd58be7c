import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: {
    history: 'below',
    share: 0.42,
    at: [
      [0, 0],
      [10, 0],
      [24, 0],
    ],
    typeSize: 14,
  },
  readyMs: 1200,
  unused: ['end', 'cutAfter', 'cutAgainAfter'],
  values: { abortsAbandoned: 'on' },
  buttons: [
    { label: 'Move $5 from A to B', calls: ['A:transfer A B 5'] },
    { label: 'Move $5 from B to A', calls: ['A:transfer B A 5'] },
  ],
  reasons: ['F commits', 'discards the intentions list', 'redoes the whole', 'has nothing to redo'],
  questions: [
    {
      question: 'Can a crash of F, followed by its restart, change the total?',
      answer:
        'Not once F has recovered. Here it crashes between the two accounts, so $5 are missing while it is down. Recovery finds the commit flag set, and redoes the whole list.',
      steps: [
        'A:transfer A B 5',
        { after: 'F begins apply entry 1', do: 'crash:F' },
        { afterMs: 100, do: 'reboot:F' },
      ],
      shows: ['Move $5 from A to B: committed', '↳ F redoes the whole', 'A = 5 and B = 20'],
    },
    {
      question: 'From which instant on does a transfer survive a crash of F?',
      answer:
        'It survives once the commit flag is set in stable storage. The first crash here comes just before that write, so nothing changes. The second comes after it, and recovery completes the transfer.',
      steps: [
        'A:transfer A B 5',
        { after: 'F receives COMMIT', do: 'reboot:F' },
        'A:transfer A B 5',
        { after: 'F receives COMMIT' },
        { after: 'F writes disk1', do: 'reboot:F' },
      ],
      shows: ['not committed', '↳ F redoes the whole', 'A = 5 and B = 20'],
    },
  ],
  deadEnds: [
    {
      when: 'both copies of a page are bad',
      says: 'Stable storage cannot recover a page that is bad on both disks.',
    },
  ],
}
