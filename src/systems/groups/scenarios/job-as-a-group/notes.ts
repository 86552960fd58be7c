import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'On one machine, a user can suspend or end a job with one keystroke, because one kernel knows all its processes. A parallel job has processes on many machines, and no kernel knows them all. The user should still be able to treat it as one thing.',
  prerequisites:
    'A process group is a set of processes with one identifier, and each kernel knows only its own members. A multicast to the group is one frame. The example job searches for the shortest tour of several cities, and its master hands out parts of the search as tasks.',
  readFirst: ['first-reply', 'k-of-n-replies'],
  assumptions:
    'The kernels obey every operation that reaches them, whoever sent it. A frame may be lost at one machine and reach the others. In the lesson’s runs, no process joins the job after it has started, so O’s list is complete.',
  history:
    'When Cheriton and Zwaenepoel added process groups to the V kernel, they were not thinking only of servers. Their paper of 1985 also names the processes of one job, and those of a parallel computation, as groups that are spread over machines and need to be handled together.',
  questions: [
    {
      question: 'Why not ask the master to stop its workers?',
      answer:
        'The master may be the very process that has crashed or is stuck, and every parallel program would need its own code for stopping. With a process group, the operating system offers the same operations for every job, whatever state its processes are in.',
    },
    {
      question: 'What if a worker’s machine crashes?',
      answer:
        'Its processes vanish with it, and the group’s identifier still reaches the others. But O cannot tell a crashed machine from a lost message. An operation that checks the list therefore waits for its timeouts before it gives that machine up. In the end, no process of the job is left.',
      step: 'resume',
      suggestion: {
        label: 'Crash W2 during the search',
        action: 'crash',
        target: 'W2',
        at: { ms: 60 },
      },
      facts: [metricIs('processesAlive', '=', 0), { occurs: { kind: 'jobEnded' } }],
    },
    {
      question: 'What if O crashes while the job is suspended?',
      answer:
        'All four processes stay suspended for good, because nothing ties them to O. A system can avoid this with a lease: the job’s owner must renew it regularly, and a kernel destroys its members when the lease runs out. This model has no leases.',
      step: 'resume',
      suggestion: {
        label: 'Crash O while the job is suspended',
        action: 'crash',
        target: 'O',
        at: { ms: 140 },
      },
      facts: [metricIs('processesAlive', '=', 4), { never: { kind: 'jobEnded' } }],
    },
  ],
  readings: [
    cite('cheriton1985', 'It treats jobs and parallel computations as groups.'),
    cite('coulourisGroups', 'It sets out what a message to a group can guarantee.'),
    cite('slurmCancel', 'It shows how a job is signalled on a present-day cluster.'),
  ],
}
