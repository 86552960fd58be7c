import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('jitter', 'Jitter', {
    description: 'Whether each member’s kernel waits a random time before it replies.',
    values: { off: 'off', on: 'on' },
    default: 'off',
    fix: 'on',
  }),
  numberParameter('replyJitterMs', 'Maximum jitter', [0, 10, 50], {
    description: 'With jitter on, each reply is delayed by a random time up to this.',
    unit: 'ms',
  }),
  numberParameter('members', 'Members', [4, 16, 64], {
    description: 'Machines that reply to the query.',
  }),
  numberParameter('nicBuffers', 'Receive buffers', [1, 2, 32], {
    description:
      'Frames that the client’s interface can hold until its processor has fetched them.',
  }),
  numberParameter('drainMicros', 'Receive time per frame', [100, 500, 2000], {
    description:
      'CPU time that A’s kernel needs to copy and process one frame. This is our estimate.',
    unit: 'µs',
    step: 50,
  }),
  numberParameter('k', 'The k-th reply', [1, 4, 64], {
    description:
      'Which reply the metric “time to the k-th reply” waits for. It does not change the run.',
  }),
]
