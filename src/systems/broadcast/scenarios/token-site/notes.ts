import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A group wants every site to deliver the same messages in the same order, even if frames are lost and sites crash. If every receiver acknowledges every message, the acknowledgements far outnumber the messages. If none does, nobody knows whether a message has enough copies to survive a crash.',
  prerequisites:
    'A sequencer gives each message a number, and all members deliver in the order of the numbers. A site is a member of the group. The ring is only an agreed order of the sites: they all share one Ethernet, and every site can hear every broadcast.',
  readFirst: ['ordered-multicast'],
  assumptions:
    'Any site may miss any frame. Sites may crash, but they do not lie. A site that stays silent through several timeouts is treated as crashed. A delivered message is safe only while at most L of the sites that hold it fail, and the group can go on only while a majority of the sites can communicate.',
  history:
    'Jo-Mei Chang and Nicholas Maxemchuk of AT&T Bell Laboratories published the protocol in 1984. They wanted to simplify distributed databases by giving every site the same sequence of messages, with as little as one acknowledgement for each broadcast.',
  questions: [
    {
      question: 'Why pass the token around, instead of keeping one sequencer?',
      answer:
        'A fixed sequencer hears nothing from members that only listen, so it needs extra messages to learn what they have received. Here each site shows that its history is complete whenever it takes the token. Once the token has gone all the way round, every site is known to have the message.',
    },
    {
      question: 'What does a larger L cost?',
      answer:
        'It costs time, because the token must move once more for each further copy, and under load it moves only with the next message. Here a message is delivered after {metric:deliveryDelayMs@clean} on average with L = 1, and after about 22 ms with L = 2.',
      step: 'one-packet',
      suggestion: { label: 'Set L to 2', set: { resilience: 2 } },
      facts: [metricIs('deliveryDelayMs', '>', 21), metricIs('deliveryDelayMs', '<', 23)],
    },
    {
      question: 'Why does a new ring need a majority?',
      answer:
        'A site that is cut off sees the same silence as if all the others had crashed. Without the rule, each side of a partition forms its own ring with its own token, and the two sides deliver different messages. At most one side can have a majority.',
      step: 'one-packet',
      suggestion: {
        label: 'Partition R1, without the majority rule',
        set: { happens: 'partition', majority: 'not-required' },
      },
      facts: [
        { occurs: { kind: 'installed', where: { members: 1 } } },
        metricIs('messagesLost', '>', 0),
      ],
    },
  ],
  readings: [
    cite('chang1984', 'It is the source of this protocol.'),
    cite('defago2004', 'It compares a moving sequencer with the other ways to order messages.'),
    cite('amir1995', 'It describes the token protocol that Corosync uses.'),
  ],
}
