import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('checkpoint', 'Checkpoint', {
    description:
      'The policy decides when the mailbox saves its state to disk, and so how much a crash can lose.',
    values: { every: 'every k deliveries', each: 'after each delivery', never: 'never' },
  }),
  numberParameter('k', 'Deliveries per checkpoint, k', [1, 2, 10], {
    description:
      'If it checkpoints every k deliveries, the mailbox saves its state whenever this many messages are unsaved.',
  }),
  numberParameter('checkpointMs', 'Disk write', [10, 100, 500], {
    description: 'The checksite’s disk takes this long to write a checkpoint.',
    unit: 'ms',
    step: 10,
  }),
  numberParameter('hosts', 'Nodes', [2, 3, 5], {
    description: 'The mailbox object can be activated on any of this many nodes.',
  }),
  numberParameter('deliveries', 'Deliveries', [1, 3, 60], {
    description: 'The client delivers this many messages to the mailbox.',
  }),
  numberParameter('moveAfter', 'Move after delivery (0: never)', [0, 0, 10], {
    description: 'After this delivery, the client asks the mailbox to move to the next node.',
  }),
  choiceParameter('failure', 'Failure at 3 s', {
    description:
      'A crash erases the mailbox’s unsaved state on H1, whereas a partition leaves it running but cut off from its checksite.',
    values: {
      crash: 'H1 crashes',
      none: 'none',
      partition: 'A and H1 are partitioned from the rest',
    },
  }),
]
