import {
  byHandParameter,
  choiceParameter,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  numberParameter('workers', 'Workers', [1, 6, 12], {
    description: 'Machines with a worker; the first has the master too.',
  }),
  choiceParameter('share', 'Share bounds', {
    description: 'Whether a worker multicasts each shorter tour that it finds.',
    values: { never: 'never', 'on-improvement': 'on every improvement' },
    default: 'on-improvement',
  }),
  choiceParameter('destroy', 'DESTROY waits for', {
    description: 'The first acknowledgement, or one for every process on the operator’s list.',
    values: { '1-reliable': 'the first ACK', 'all-reliable': 'all ACKs' },
  }),
  numberParameter('destroyAtMs', 'Destroy at (0: after the search)', [0, 0, 2000], {
    description: 'When the operator destroys the job. 0: after the search.',
    unit: 'ms',
    step: 10,
  }),
  numberParameter('suspendAtMs', 'Suspend at (0: never)', [0, 100, 500], {
    description: 'When the operator suspends the job for 50 ms. 0: never.',
    unit: 'ms',
    step: 10,
  }),
  choiceParameter('extra', 'Late worker', {
    description: 'Whether a worker on another machine, X, joins after 150 ms.',
    values: { no: 'no', 'mid-search': 'joins during the search' },
  }),
  numberParameter('lossPercent', 'Frame loss', [0, 0, 20], {
    description: 'Probability that an interface loses a frame, independently of the others.',
    unit: '%',
  }),
  choiceParameter('ends', 'Termination condition', {
    description:
      'Stopping at an empty queue is faulty: a running task may still find a shorter tour.',
    values: { 'empty-queue': 'task queue is empty', 'all-parts': 'all tasks are complete' },
    fix: 'all-parts',
  }),
  choiceParameter('restart', 'Restart processes', {
    description:
      'Whether, by hand, a machine starts a new operator or worker after a reboot, and replaces a destroyed worker for a new job.',
    default: 'off',
  }),
  byHandParameter(),
]
