import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'In many parallel programs, each processor works on its own part of the data and exchanges values with its neighbours. The natural code is the same everywhere: send my value, and then receive yours. Whether that works depends on a detail that the code does not show, namely when a send is finished.',
  prerequisites:
    'A process is blocked while it waits for an operation to end. In Occam, processes share no variables. They communicate over channels, each of which leads from one process to one other.',
  readFirst: ['message-exchange'],
  assumptions:
    'Each pair of neighbours has a link of its own, so transfers do not compete for a cable. The links are assumed to be reliable. There are no timeouts or retransmissions, so a process cannot give up on a statement that it has begun.',
  history:
    'Tony Hoare proposed processes that interact only by synchronous messages in “Communicating Sequential Processes” (CSP), in 1978. Occam made a programming language of CSP. It usually ran on networks of Transputers, single-chip processors that were made to be connected to each other.',
  questions: [
    {
      question: 'Why not give the channels buffers?',
      answer:
        'A buffer does help: one buffer process in the ring lets all the values through. But a buffer of limited size blocks its sender when it is full, so a program that sends more before it receives can still deadlock. Such a program passes small tests and fails on large inputs.',
      step: 'cycle',
      suggestion: { label: 'Add one buffer process', set: { buffers: 'one' } },
      facts: [
        metricIs('processesDeadlocked', '=', 0),
        { occurs: { kind: 'occamFinished', nth: 4 } },
      ],
    },
    {
      question: 'Does PAR need a second processor?',
      answer:
        'No. The input and the output are two processes on one Transputer, which switches to the other when one blocks. What matters is that neither has to wait for the other to end. The PAR as a whole ends when both have ended.',
    },
    {
      question: 'Does the exchange take longer on a larger ring?',
      answer:
        'Not with PAR. All transfers use different links at the same time, so sixteen Transputers exchange their values as quickly as four.',
      step: 'ack',
      suggestion: { label: 'Use sixteen Transputers', set: { order: 'par', side: 4 } },
      facts: [metricIs('exchangesDone', '=', 16), metricIs('makespanMs', '<', 0.024)],
    },
  ],
  readings: [
    cite('hoare1978', 'It proposes the notation on which Occam is based.'),
    cite('ostepBugs', 'It gives the four conditions for a deadlock.'),
    cite('goChannels', 'It shows channels with and without a buffer.'),
  ],
}
