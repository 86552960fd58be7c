import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Several machines keep copies of the same data, and each multicasts its updates to the others. Even if every update reaches every copy, two updates can be applied in different orders, and the copies then differ for good. The group needs one order that all members follow, and it should not cost a message from every member.',
  prerequisites:
    'A plain multicast may reach some members and miss others. A member receives a message when it arrives from the network, and delivers it when it hands it to the application.',
  readFirst: ['first-reply', 'k-of-n-replies'],
  assumptions:
    'Frames may be lost or late, and a member may crash, but none lies. The order under one sequencer does not depend on timing. Timeouts are used to retransmit and to suspect a crash, and a suspicion can be wrong. The group can go on without a member only while a majority of its original members can communicate. Here the members call that election themselves, whereas Amoeba leaves the call to the application.',
  history:
    'Kaashoek and Tanenbaum built this protocol into the Amoeba operating system at the Vrije Universiteit in Amsterdam, and described it in 1991. They wanted ordered, reliable broadcast that was cheap enough for ordinary programs, and reached about the cost of a remote procedure call. They left it to each application how much speed to give up for fault tolerance.',
  questions: [
    {
      question: 'Why not order the messages by the time at which they were sent?',
      answer:
        'Timestamps do define an order, but a member cannot deliver a message until it knows that no earlier one is still on its way. For that it must hear from every other member. Consecutive numbers from one sequencer tell it at once whether a message is the next.',
    },
    {
      question: 'Does a message cost more in a larger group?',
      answer:
        'Without loss and with r = 0, it takes one request and one multicast, for nine members as for four. Only the occasional status messages grow with the group. The limit is the sequencer, whose CPU must handle every message of every sender.',
      step: 'delivered',
      suggestion: { label: 'Use nine replicas', set: { replicas: 9 } },
      facts: [metricIs('framesPerBroadcast', '=', 2)],
    },
    {
      question: 'Must the data cross the network twice?',
      answer:
        'No. The sender can multicast the data itself, and the sequencer then multicasts only the number. That halves the traffic for a long message. But each member is now interrupted twice instead of once, so short messages are better sent through the sequencer.',
      step: 'delivered',
      suggestion: { label: 'Let the senders multicast the data', set: { ordering: 'bb' } },
      facts: [metricIs('payloadCopies', '=', 1), metricIs('orderViolations', '=', 0)],
    },
  ],
  readings: [
    cite('kaashoek1991', 'It describes and measures this protocol.'),
    cite('coulourisAgreement', 'It compares a sequencer with an order on which the members agree.'),
    cite('hunt2010', 'It builds a service on ordered broadcast.'),
  ],
}
