import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('world', 'Failure', {
    description:
      'S crashes a quarter or three quarters of the way through the job; A reboots halfway.',
    values: {
      slow: 'none: S is slow',
      'dead-before': 'S crashes before the job takes effect',
      'dead-after': 'S crashes after the job takes effect',
      'client-dies': 'A reboots',
    },
  }),
  choiceParameter('liveness', 'Failure detector', {
    description:
      'How A’s kernel learns that a silent server is working: not at all, from an answer to each copy of the request, or by asking.',
    values: {
      'bare-timeout': 'timeout only',
      'reply-pending': 'REPLY-PENDING (V)',
      probe: 'ENQUIRE and ALIVE (Amoeba)',
    },
  }),
  numberParameter('serviceMs', 'Job duration', [1, 2000, 5000], {
    description: 'Processor time on S. The job takes effect half-way through.',
    unit: 'ms',
  }),
  numberParameter('retriesMax', 'Retries', [1, 5, 10], {
    description:
      'Consecutive unanswered retransmissions or probes before the Send fails. Amoeba allowed 10.',
  }),
  choiceParameter('orphanExtermination', 'Kill orphans (reincarnation)', {
    description:
      'Work whose client has died is an orphan. Whether S stops it when it hears that the client has restarted.',
    values: { off: 'off', on: 'on' },
    fix: 'on',
  }),
]
