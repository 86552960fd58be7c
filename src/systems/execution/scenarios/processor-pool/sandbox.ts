import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 500,
  unused: ['jobsPerMinute', 'happens'],
  values: { users: 4, pool: 3, results: 'on' },
  buttons: [
    {
      label: '{machine} submits a 20 s job',
      calls: ['W1:submit 20', 'W2:submit 20', 'W3:submit 20', 'W4:submit 20'],
    },
    {
      label: 'All four submit a job',
      calls: ['W1:submit 20; W2:submit 20; W3:submit 20; W4:submit 20'],
    },
  ],
  reasons: [
    'passes over',
    'takes RUN JOB',
    'queues a job',
    'loses its queue',
    'loses its job',
    'gives up on its',
    'discards the result',
  ],
  questions: [
    {
      question: 'What becomes of a job if its processor crashes? Who is told?',
      answer:
        'The job is lost, because it existed only in that processor’s memory. R notices at its next poll, but nobody tells the workstation, which goes on waiting for the result.',
      steps: ['W1:submit 20', { afterMs: 5000, do: 'crash:P1' }],
      shows: ['W1*: lost', 'R stops using P1'],
    },
    {
      question: 'Can a new job start while R is down?',
      answer:
        'No. A workstation must ask R for a processor, so the new job is not placed although two are idle. A job that is already running or queued on a processor does not need R, and finishes.',
      steps: ['W1:submit 20', { afterMs: 2000, do: 'crash:R; W2:submit 20' }],
      shows: ['W1*: finished on P1', 'W2*: no answer', '↳*the run server does not answer'],
    },
  ],
}
