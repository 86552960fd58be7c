import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A user edits and thinks for most of the day, and then wants several compilations at once. A processor of their own is therefore idle most of the time, and too slow when it is needed. The same number of processors could serve everyone better if they were shared, but something must then decide where each job runs.',
  prerequisites:
    'A job’s response time is its waiting time plus its running time. To poll a machine means to ask it for its state at regular intervals.',
  assumptions:
    'Users submit jobs at random and independently of each other, and the pool’s advantage depends on that. All processors are identical, and any job can run on any of them. A processor runs one job at a time, to its end. The run server does not know how long a job will take, and never moves a job that it has placed.',
  history:
    'The idea goes back to the processor bank of the Cambridge Distributed Computing System, described in 1982, and Amoeba was built around it. Mullender’s survey of 1988 describes the processor pool as a set of fast processors that are lent out for heavy jobs such as compilations. That leaves the workstations free to respond to their users.',
  questions: [
    {
      question: 'Why does R add 1 to an entry, instead of waiting for the next poll?',
      answer:
        'Otherwise a processor would look idle until that poll, and R could send it one job after another. This is the **herd effect**. In the run without this counting, several jobs queue at one processor.',
      step: 'stale',
      suggestion: { label: 'Let R forget its placements', set: { placements: 'ignored' } },
      facts: [{ occurs: { kind: 'jobQueued', where: { queued: 2 } } }],
    },
    {
      question: 'Does a pool make a job run faster?',
      answer:
        'No. The job needs the same processor time, and the pool only shortens its wait, as the chart of the response times shows. A user who submits one job at a time would not have waited at a private processor either, and gains nothing.',
    },
    {
      question: 'What happens to a job if its processor crashes?',
      answer:
        'It is lost, together with any jobs in that processor’s queue. R keeps no record of individual jobs, so it cannot start them again. A system that promises completion must record each job until it has ended.',
      step: 'stale',
      suggestion: { label: 'Crash P5 now', action: 'crash', target: 'P5' },
      facts: [{ occurs: { kind: 'limit', where: { limit: 'job-lost' } } }],
    },
  ],
  readings: [
    cite('tanenbaum1990', 'It describes a system that was built around a pool.'),
    cite('coulourisProcesses', 'It compares central and decentralized ways to share load.'),
    cite('verma2015', 'It describes the scheduler from which Kubernetes descends.'),
  ],
}
