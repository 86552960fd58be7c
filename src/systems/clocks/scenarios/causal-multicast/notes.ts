import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Every member of a group keeps a copy of a bulletin board. Posts travel over different paths, so a reply can arrive before its question. One sequencer could number all posts, but each would then have to wait for it. Causal multicast lets a process send at once, and delays a message only where it arrives too early.',
  prerequisites:
    'A multicast sends one message to every member of a group. Receiving a message from the network and delivering it to the application are separate steps. You should know the happened-before relation.',
  readFirst: ['lamport-clocks'],
  assumptions:
    'The group is fixed, and every message goes to all its members. Messages may be late, and may overtake each other: the order of delivery depends on no timeout. The model assumes that every message arrives once, and that no process fails. The rules for restarts and for resending are ours.',
  history:
    'Ken Birman and his colleagues built the Isis toolkit, released in 1987, to make replicated services easier to write. In his history of that work, he explains that they wanted strong guarantees at nearly the speed of unreliable multicast. Their causal multicast, CBCAST, served that aim, and its later version carried one counter for each member of the group.',
  questions: [
    {
      question: 'Is it not enough to keep each sender’s messages in order?',
      answer:
        'No. That is FIFO order, which TCP provides on each connection. The question and the reply have different senders, so FIFO order says nothing about them. If P3 checks only the sender’s own entry, it delivers the reply first.',
      step: 'release',
      suggestion: { label: 'Keep only each sender’s order', set: { causes: 'off' } },
      facts: [metricIs('early_deliveries', '>', 0)],
    },
    {
      question: 'Why a vector, and not a Lamport timestamp?',
      answer:
        'A Lamport clock may skip values. If a message arrives with the timestamp 7, the receiver cannot tell whether one with the timestamp 5 is still on its way, or never existed. It would have to hear from every other process first. A vector names exactly the messages for which it must wait.',
    },
    {
      question: 'How does the protocol know that the reply depends on the question?',
      answer:
        'It does not know. It treats everything that the sender had delivered as a possible cause, whatever the contents. A message may therefore wait for one that has nothing to do with it. Conversely, the protocol misses a cause that travelled outside the group, such as a telephone call.',
    },
  ],
  readings: [
    cite('birman1991', 'It is the source of this delivery rule.'),
    cite('coulourisAgreement', 'It compares FIFO, causal and total order.'),
    cite('birman2010', 'It tells how these protocols arose, and where they were used.'),
  ],
}
