import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A file server spends most of each request waiting for a disk. If it handles one request at a time, every client waits for every other client’s disk reads. Several threads let it overlap those waits. But the threads share the server’s data, and must not change it at the same time.',
  prerequisites:
    'A thread is a sequence of execution with its own stack, inside a process. The scheduler gives each thread a time slice, and preempts it, which means that it takes the processor away, when the slice ends.',
  readFirst: ['message-exchange'],
  assumptions:
    'The server has one processor and several disks, and the gain from threads depends on the requests needing different disks. The runs of the race use a time slice of only 1 ms, so that a preemption falls inside an update. P and V are atomic, and a blocked P has no timeout.',
  history:
    'Dijkstra’s paper of 1968 on the THE system describes an operating system as a set of sequential processes that run at unknown relative speeds, and that synchronize with semaphores. Twenty years later, Mullender’s survey found that blocking calls, threads and semaphores were one of the few structures that had survived the experiments with distributed kernels.',
  questions: [
    {
      question: 'Would a longer time slice not avoid the race?',
      answer:
        'It only makes it rarer. With a slice of 50 ms, the two updates no longer overlap, although there is no semaphore. But a slice can still end inside an update in another run, and a second processor would need no preemption at all.',
      step: 'race',
      suggestion: { label: 'Use a 50 ms time slice', set: { timeSliceMs: 50 } },
      facts: [metricIs('lostUpdates', '=', 0)],
    },
    {
      question: 'Do more threads always raise the throughput?',
      answer:
        'They help only until one resource is busy all the time. If all the blocks are on one disk, the three threads queue there, and serve fewer than 50 requests per second.',
      step: 'problem',
      suggestion: { label: 'Use three threads and one disk', set: { threads: 3, disks: 1 } },
      facts: [metricIs('requestsPerSecond', '<', 50)],
    },
    {
      question: 'Why not hold the semaphore for the whole request?',
      answer:
        'That would be correct, but a thread would then hold it during its disk read. The others would wait for it, and the server would be no faster than with one thread. A critical section should cover the shared data and as little else as possible.',
    },
  ],
  readings: [
    cite('dijkstra1968', 'Its appendix explains P and V.'),
    cite('ostepSemaphores', 'It solves the classic problems with them.'),
    cite('ostepEvents', 'It shows how a server can do without threads, and at what price.'),
  ],
}
