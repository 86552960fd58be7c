import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A Send to one server ends with that server’s reply, so the caller knows that the request has arrived. A group has many members, and any of them may be slow, cut off or down. The kernel must choose when a Send to a group is complete, and that choice decides what the caller can conclude from its success.',
  prerequisites:
    'A multicast is one frame that is addressed to every member of a process group. A kernel retransmits a request when no reply arrives in time. Replicas are servers that keep copies of the same data, and are meant to apply the same updates.',
  readFirst: ['multicast-or-unicast', 'lost-reply'],
  assumptions:
    'Each interface may lose a frame independently of the others, so one multicast can reach some members and not others. The lesson depends on this: it would look different if a frame always reached everyone or no one. The replicas take a random time to reply, and never talk to one another. Each remembers a request’s number for five seconds after its reply.',
  history:
    'The V kernel of 1983 had a Send to one process, which it retransmitted until the reply came. Cheriton and Zwaenepoel extended it to groups in 1985. V’s later protocol VMTP also retransmits only until the first reply. Its specification explains that reliable multicast is expensive and rarely needed, and that applications can build it themselves.',
  questions: [
    {
      question: 'What happens to the ACKs that arrive after the first?',
      answer:
        'A’s kernel keeps them, and a program that wants them can collect them with the call GetReply. This client does not. Once it begins its next Send, the old replies are discarded. Their sequence number keeps them from being mistaken for answers to the new request.',
      step: 'problem',
      facts: [metricIs('repliesDiscarded', '>', 0)],
    },
    {
      question: 'Is a group with one member as reliable as a single server?',
      answer:
        'Yes. Only that member’s ACK can end the Send, so A retransmits until it arrives or A gives up. In the linked run, one frame in five is lost, and the replica still applies each of the twenty updates exactly once.',
      step: 'half-way',
      suggestion: { label: 'Use a single replica', set: { members: 1 } },
      facts: [
        metricIs('retransmissions', '>', 0),
        metricIs('membersMissedPercent', '=', 0),
        metricIs('memberState', '=', 20),
      ],
    },
    {
      question: 'If the Send fails, can a replica still have applied the update?',
      answer:
        'Yes, and A cannot tell. A failure means only that no ACK arrived before the kernel gave up. The update may have been lost every time, or every replica may have applied it while the ACKs were lost.',
    },
  ],
  readings: [
    cite('cheriton1985', 'It introduces the Send to a group.'),
    cite('coulourisMulticast', 'It asks which applications can live with an unreliable multicast.'),
    cite('rfc2131', 'In section 3.1, a client asks all servers and chooses one offer.'),
  ],
}
