import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A client stores an update on several replicas so that it survives the loss of a machine. The kernel’s group Send confirms only one copy, which may be on the very machine that fails. The client needs a way to confirm more copies, and it must decide how many are enough.',
  prerequisites:
    'A group Send is one multicast, which the kernel retransmits until the first reply arrives. A receiving kernel recognises such a retransmission by its sequence number. Here n is the number of replicas, and k is the number of them that must reply.',
  readFirst: ['first-reply'],
  assumptions:
    'Any frame may be lost at any receiver, and a replica may crash, but none acknowledges an update that it has not applied. The count of copies depends on that. A is the only writer and sends one update at a time, so the order of updates is not at issue. The membership of the group is fixed.',
  history:
    'The end-to-end argument was set out by Saltzer, Reed and Clark of MIT, in a paper of 1981 that they revised in 1984. They asked which layer of a system should provide a function. One of their examples is the ARPANET, which acknowledged the delivery of every message. That helped applications little, because they needed to know whether the other host had acted on the message, and only the application there could tell them.',
  questions: [
    {
      question: 'Why does the kernel not simply make every multicast reliable?',
      answer:
        'It would have to track the members of every group and collect an ACK from each, and every sender would pay for that. A client that looks for any one server needs a single reply. A client that stores data needs to know that it was applied, which only the application at the other end can confirm.',
    },
    {
      question: 'Is a multicast with no replies of any use?',
      answer:
        'Yes, if each message replaces the one before it. A sender that regularly announces its whole state, such as the time or its load, needs only one frame for each announcement. A member that misses one is out of date only until it receives the next.',
      step: 'problem',
      suggestion: { label: 'Wait for no reply', set: { class: '0' } },
      facts: [metricIs('framesPerQuery', '=', 1), metricIs('repliesCollected', '=', 0)],
    },
    {
      question: 'What if A can reach only two of the five replicas?',
      answer:
        'A needs three replies, so it tries three times and then reports a failure. Counting replies cannot make a replica reachable. What it adds is that A does not report OK for an update with too few copies.',
      step: 'enough',
      suggestion: {
        label: 'Cut off R3, R4 and R5',
        action: 'cut',
        target: 'cable',
        amount: 90,
        at: { ms: 1 },
      },
      facts: [metricIs('repliesCollected', '=', 2), metricIs('outcomeState', '=', 'too-few')],
    },
  ],
  readings: [
    cite('saltzer1984', 'It explains why such guarantees belong in the application.'),
    cite('rfc1045', 'Section 2.7 says why V’s later protocol leaves reliable multicast out.'),
    cite('cassandraDynamo', 'It lists how many replies each consistency level needs.'),
  ],
}
