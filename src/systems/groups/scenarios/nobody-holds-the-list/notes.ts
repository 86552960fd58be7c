import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A program often wants to address a set of processes, such as all file servers or all parts of one job, without knowing where they run. A **process group** gives that set one name. A client can then ask all file servers who has a file, and a user can stop all parts of a job with one call. The obvious design keeps the list of members on a server. But then every join depends on that server, and the server must somehow notice every member that crashes. This lesson asks how much a system can do without such a list.',
  prerequisites:
    'Each machine, or host, runs a kernel, which delivers messages to the processes on that host. A multicast is one frame that many hosts on an Ethernet can receive. A partition splits the network into parts that cannot reach each other. A sender that hears no answer cannot tell why.',
  readFirst: ['first-reply'],
  assumptions:
    'All four hosts share one Ethernet. A host that crashes loses its processes and its table together. Frames may be lost or late, and the cable may be cut. A kernel takes two unanswered probes to mean that a group does not exist. That is an assumption about timing, and it can be wrong. The kernels trust each other.',
  history:
    'David Cheriton and Willy Zwaenepoel added process groups to the V kernel, and described them in 1985. In the same year, Steve Deering and Cheriton carried the idea over to the Internet as “host groups”, which became IP multicast.',
  questions: [
    {
      question: 'Does the group end if its founder crashes?',
      answer:
        'No. To the kernels, the founder is an ordinary member, and the group exists as long as any table lists a member. If A crashes after the others have joined, only A’s table is lost. A newcomer must still learn the identifier from somewhere, however, and in this lesson only the founder gives it out.',
      step: 'workers',
      suggestion: { label: 'Crash the founder’s host', action: 'crash', target: 'A' },
      facts: [
        { occurs: { kind: 'left', where: { member: 'A.*', reason: 'crash' } } },
        { occurs: { kind: 'joined', where: { member: 'C.helper' } } },
        { never: { kind: 'left', where: { member: 'C.*' } } },
      ],
    },
    {
      question: 'How does a sender know that every member has received its message?',
      answer:
        'It does not. Its kernel retransmits only until the first reply arrives. The sender can collect further replies, but without a list it cannot know how many to expect. An application that must reach every member has to keep its own list, and that list can go stale, as the founder’s does when B crashes.',
      step: 'crash',
      facts: [metricIs('staleListEntries', '>', 0)],
    },
    {
      question: 'Why not ask every kernel for its members?',
      answer:
        'You can ask, but you cannot know when the list is complete. Silence may mean that a kernel has no members, that a frame was lost, or that the host is cut off. Processes also join and leave while the answers arrive. V’s later protocol VMTP has such a query, and does not guarantee that every answer is received. In this model, a query tells only whether the group exists, and who owns it.',
    },
  ],
  readings: [
    cite('cheriton1985', 'It introduces these groups.'),
    cite(
      'coulourisGroups',
      'It describes the alternative, a service that keeps track of the members.',
    ),
    cite('rfc1112', 'It defines the groups of IP multicast, and how hosts report them.'),
  ],
}
