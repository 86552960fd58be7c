import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Producers put items into a buffer of limited size, and consumers take them out. This **producer–consumer problem** needs two kinds of synchronization. Only one thread at a time may change the buffer. A thread must also be able to wait, without using the processor, until there is an item or a free slot. Languages differ in how much of this they leave to the programmer.',
  prerequisites:
    'Threads share memory, and one can be interrupted between any two instructions. A lock is held by at most one thread, and others that want it must wait.',
  readFirst: ['semaphores-and-threads'],
  assumptions:
    'All threads run on one machine with shared memory. Every queue is served in order of arrival, and a waiting thread wakes only when it is signalled. Real thread libraries may also wake it for no reason. No thread fails in the lesson’s runs; one that is aborted keeps its locks.',
  history:
    'Semaphores are Dijkstra’s, and monitors come from Brinch Hansen and from Hoare, whose paper appeared in 1974. From 1977, a group at Xerox built monitors into the language Mesa. Lampson and Redell’s paper of 1980 explains why they departed from Hoare’s definition. They made a signal a mere hint, which saves process switches and lets the woken process run at any later time.',
  questions: [
    {
      question: 'Is the loop still needed if there is only one consumer?',
      answer:
        'With only one producer as well, it is not, because nobody can overtake a woken thread. But a second consumer or producer could break the program. POSIX threads and Java also allow a wait to end without any signal, so real code needs the loop even then.',
      step: 'if',
      suggestion: { label: 'Use only one consumer', set: { consumers: 1 } },
      facts: [metricIs('underflows', '=', 0)],
    },
    {
      question: 'Why use monitors, if semaphores can do the same?',
      answer:
        'With semaphores, the programmer must place every P and V correctly, and must express each condition as a count. A monitor takes and releases its lock by itself, and a thread can wait for any condition on the data.',
    },
    {
      question: 'Which notation suits a distributed system?',
      answer:
        'The rendezvous does. Monitors and semaphores guard memory that the threads share. In a rendezvous, the caller passes arguments and waits for the result, which can be done with a request and a reply between machines.',
    },
  ],
  readings: [
    cite('lampson1980', 'It explains why a signal became a hint.'),
    cite('ostepConditions', 'It traces the bug that follows from testing only once.'),
    cite('ostepSemaphores', 'It builds a bounded buffer with semaphores instead.'),
  ],
}
