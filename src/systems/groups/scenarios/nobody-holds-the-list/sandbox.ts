import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  values: { processes: 'started', group: 'open' },
  unused: ['place', 'list', 'joinRate', 'numbers', 'sender'],
  buttons: [
    { label: 'Send to the group', calls: ['D:multicast'] },
    { label: 'Add a member', calls: ['C:add', 'B:add', 'A:add', 'D:add'] },
  ],
  reasons: [
    'to its table',
    'from its table',
    'creates * group, because',
    'stops collecting replies',
    'to keep waiting',
    'gives up',
    'refuses',
  ],
  questions: [
    {
      question: 'Does the sender notice if a member crashes?',
      answer:
        'No. It gets one reply fewer, but it has no list of members, so it cannot tell that a reply is missing.',
      steps: ['D:multicast', 'crash:B; D:multicast'],
      shows: ['replies from a1 and b1', 'a reply from a1', 'B tells no other machine'],
    },
    {
      question: 'What happens to a Send if you select each member and suspend it?',
      answer:
        'The Send waits, because the members’ kernels hold the message for them. It gets its reply when a member is resumed, as a1 is here.',
      steps: ['A:suspend a1; B:suspend b1', 'D:multicast', { afterMs: 300, do: 'A:resume a1' }],
      shows: ['A tells D to keep waiting', 'a reply from a1'],
    },
  ],
  history: 'timeline',
}
