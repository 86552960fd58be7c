import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'In a network of workstations, some machines are idle while other users wait for their programs. To use the idle ones, the system must find them. But each machine’s load is known only there, and it keeps changing, so any information about it is already old when it is used.',
  prerequisites:
    'A multicast reaches all members of a process group, and a group Send returns with the first reply. A host’s owner is the person who normally uses it. A guest is a program that another user runs there.',
  readFirst: ['first-reply'],
  assumptions:
    'All hosts are equally fast, any program can run on any of them, and the managers answer honestly. The network’s delay is about the same for every host, and small compared with a wait for the CPU. Otherwise the first offer would come from the nearest host instead of a lightly loaded one.',
  history:
    'Shoch and Hupp’s “worm” programs, described in 1982, already searched Xerox PARC’s network for idle machines. Theimer, Lantz and Cheriton at Stanford wanted to give a user more computing power than one workstation had, without buying dedicated machines. Their report of 1985 describes how V ran programs on idle workstations.',
  questions: [
    {
      question: 'Why not collect all the offers, and choose the best?',
      answer:
        'U1 does not know how many hosts will answer, so it would have to wait for a timeout on every query. The loads may have changed by then. A lightly loaded host that is found at once is usually worth more than the best host found later.',
    },
    {
      question: 'What if busy hosts replied as quickly as idle ones?',
      answer:
        'The order of the offers would then say nothing about the load. The first could come from any host below the threshold. In the linked run, the program goes to a host that already runs one, although H6 is idle.',
      step: 'taken',
      suggestion: { label: 'Let every host reply at once', set: { policy: 'first' } },
      facts: [metricIs('loadAtStart', '=', 1)],
    },
    {
      question: 'Does this work with many more hosts?',
      answer:
        'U1 still needs only one query, but it interrupts every host, and every host below the threshold replies. With 25 hosts, U1 discards 14 offers to use one. The cost of each choice grows with the number of hosts, so large clusters use a scheduler or ask only a few hosts.',
      step: 'taken',
      suggestion: { label: 'Query 25 hosts', set: { hosts: 25 } },
      facts: [metricIs('repliesDiscarded', '=', 14)],
    },
  ],
  readings: [
    cite('theimer1985', 'It describes how V finds an idle workstation.'),
    cite('coulourisProcesses', 'It classifies the policies for choosing a host.'),
    cite('verma2015', 'It shows how far a central scheduler can be made to scale.'),
  ],
}
