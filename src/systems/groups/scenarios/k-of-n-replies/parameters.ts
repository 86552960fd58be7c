import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('about', 'Application', {
    description:
      'Update a counter, or synchronise clocks that are off by up to 50 ms. The client takes the median time, or announces its own if it waits for no reply.',
    values: { counter: 'replicated counter', time: 'clock synchronisation' },
  }),
  choiceParameter('class', 'Replies required', {
    description: 'The kernel waits for one reply; the client implements the other levels.',
    values: {
      '0': 'none (0-reliable)',
      '1': 'one (1-reliable)',
      k: 'k (k-reliable)',
      all: 'all (all-reliable)',
    },
    default: 'k',
  }),
  numberParameter('k', 'k', [1, 5, 8], {
    description: 'Number of different replicas that must reply.',
  }),
  numberParameter('members', 'Replicas', [1, 8, 16], {
    description: 'Machines with a replica of the counter.',
  }),
  numberParameter('deadlineMs', 'Deadline', [5, 50, 500], {
    description:
      'Time allowed for the replies to one Send. The client then multicasts again (three attempts) or unicasts to the missing replicas.',
    unit: 'ms',
    step: 5,
  }),
  numberParameter('lossPercent', 'Frame loss', [0, 10, 30], {
    description: 'Probability that an interface loses a frame, independently of the others.',
    unit: '%',
  }),
  choiceParameter('resend', 'Resent updates', {
    description: 'Whether a replica recognises a resent update by its number.',
    values: { idempotent: 'ignored (idempotent)', not: 'applied again' },
    fix: 'idempotent',
  }),
  choiceParameter('counts', 'Client counts', {
    description: 'Counting replies is faulty: after a resend, one replica can count twice.',
    values: { members: 'distinct replicas', replies: 'all replies' },
    fix: 'members',
  }),
  numberParameter('updatePeriodMs', 'Time between updates', [20, 100, 1000], {
    description: 'From the end of one update to the start of the next.',
    unit: 'ms',
    step: 10,
  }),
]
