import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Two machines log their events, and you merge the logs by timestamp. If the clocks differ, an answer may appear before its question. Often we do not need to know when events occurred, but only which could have caused which. The messages themselves contain that information.',
  prerequisites:
    'Physical clocks drift, and synchronization leaves an error. An event is a step of one process: local work, sending a message, or receiving one.',
  readFirst: ['clock-synchronization'],
  assumptions:
    'The events of each process occur one after another, and processes influence each other only through messages. Messages may take any time, and overtake each other. The clock condition depends on no timing, but a clock must never go back, so each process here keeps its counter across a restart.',
  history:
    'Lamport’s paper of 1978 starts from an airline reservation, which should be granted if it is made before the flight is full. He asks what “before” means when the events occur on different computers, and answers with a definition that needs no physical clock. He then uses the total order to let processes take turns with a shared resource.',
  questions: [
    {
      question: 'Why must a receiver jump ahead? Is counting its own events not enough?',
      answer:
        'Processes count at different rates. A message from a busy process then reaches a quiet one whose counter is still low, and the receive event gets a timestamp that is no higher than that of the send. The jump is the only link between the counters.',
      step: 'rules',
      suggestion: { label: 'Ignore received timestamps', set: { receive: 'ignore' } },
      facts: [
        metricIs('inversions', '>', 0),
        { occurs: { kind: 'violation', entity: 'clock_condition' } },
      ],
    },
    {
      question: 'Why not use synchronized physical clocks?',
      answer:
        'That works only if the clocks always differ by less than the time of the fastest message. On a fast network, this is hard to guarantee. A logical clock needs no such bound, but it says nothing about the time of day, or about how long anything took.',
    },
    {
      question: 'Why would anyone use Lamport clocks instead of vector clocks?',
      answer:
        'With 1,000 processes, a vector adds 1,000 counters to each message, whereas a Lamport clock adds one. That one is enough to put events into an order that respects their causes. Vectors are worth their cost when you must detect conflicts, such as concurrent updates of one file.',
    },
  ],
  readings: [
    cite('lamport1978', 'It defines happened-before and logical clocks.'),
    cite('coulourisTime', 'It goes on to vector clocks.'),
    cite('kulkarni2014', 'It keeps a logical clock close to physical time.'),
  ],
}
