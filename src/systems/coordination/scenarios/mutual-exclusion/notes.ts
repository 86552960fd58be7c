import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Two processes on different machines read a shared file, change it, and write it back. If they overlap, one change is lost. On one machine, a lock in shared memory prevents this, but these processes can only send messages. A solution must let at most one process in at a time (safety), and must grant every request in the end (liveness).',
  prerequisites:
    'You should know what a lock does on one machine, and how logical timestamps, with ties broken by process number, give a total order.',
  readFirst: ['lamport-clocks'],
  assumptions:
    'The set of processes is fixed, no process fails, and each leaves the critical section after a finite time. Every message arrives exactly once, but it may be late or overtake another. None of the three algorithms uses a timeout, so a delay cannot let two processes in. For the same reason, none recovers from a lost message. The rules for restarts and for asking again are ours.',
  history:
    'Lamport used mutual exclusion as the example in his paper of 1978 on logical clocks. He wanted requests to be granted in the order in which they were made, and pointed out that a central server does not ensure this. Ricart and Agrawala’s algorithm of 1981 needs 2(N − 1) messages for each entry, where his needed 3(N − 1).',
  questions: [
    {
      question: 'Why does a stamp need the process number?',
      answer:
        'Two processes that have not heard from each other can choose the same logical time. If both then reply, both enter, as they do in the linked run. If both deferred instead, they would wait for each other for ever. The process number makes them agree on which goes first.',
      step: 'request',
      suggestion: { label: 'Do not break ties', set: { bug: 'no-tie-break' } },
      facts: [{ occurs: { kind: 'violation', entity: 'exclusion' } }],
    },
    {
      question: 'Why does the server not take the lock back after a timeout?',
      answer:
        'The holder may only be slow, and still be inside. A second GRANT would then let two processes in. A lock that expires, called a lease, needs a further safeguard. For example, each grant can carry a rising number, and the shared resource can reject a number below the highest that it has seen.',
    },
  ],
  readings: [
    cite('ricart1981', 'It introduces the deferred replies.'),
    cite('coulourisAgreement', 'It compares the costs of these three algorithms.'),
    cite('burrows2006', 'It explains why Google chose a central lock service.'),
  ],
}
