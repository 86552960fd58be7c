import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Multicast makes it as cheap to ask a hundred machines as to ask one, but the answers still come back one by one. A sender can therefore cause far more traffic than it is able to receive. The same problem arises with acknowledgements, and limits every protocol in which all receivers answer one sender.',
  prerequisites:
    'A multicast reaches all members of a group in one frame. An Ethernet carries one frame at a time. The receiver’s network interface stores each frame in a buffer, and the kernel then has to copy it into memory.',
  readFirst: ['multicast-or-unicast', 'first-reply'],
  assumptions:
    'All members are equally fast and otherwise idle, which is the worst case, because their replies are ready at the same instant. The cable loses nothing, and no machine crashes. The result depends on A needing longer to handle a short frame than the cable needs to carry it.',
  history:
    'V’s later protocol VMTP, which Cheriton specified in 1988, lets a client ask the members to delay their replies at random, so that they do not overrun it. Deering’s standard for IP multicast, of 1989, uses random delays against what it calls an “implosion” of reports.',
  questions: [
    {
      question: 'Why not simply give A more buffers?',
      answer:
        'That works for a group of known size. With sixteen buffers, none of the sixteen replies is dropped, and no member has to delay its reply. But the number of buffers is fixed when the machine is built or started, while any process can join a group and make the burst longer.',
      step: 'implosion',
      suggestion: { label: 'Give A sixteen buffers', set: { nicBuffers: 16 } },
      facts: [metricIs('repliesLost', '=', 0)],
    },
    {
      question: 'Does the same jitter work for a larger group?',
      answer:
        'No. With 64 members and up to 30 ms of jitter, the replies are on average just under 0.5 ms apart, which is all that A can handle. They do not come evenly, so about a third are dropped. The members must know roughly how large the group is, or the query must tell them how long to wait.',
      step: 'implosion',
      suggestion: {
        label: 'Query 64 members, with jitter',
        set: { members: 64, jitter: 'on', replyJitterMs: 30 },
      },
      facts: [metricIs('repliesLostPercent', '>', 28), metricIs('repliesLostPercent', '<', 38)],
    },
    {
      question: 'Could A just repeat the query?',
      answer:
        'If all members answer again, the same burst forms again. A would do better to ask only the members that it has not heard from, but for that it needs a list of them. Very large groups avoid the burst instead: a member stays silent if another has already given the same answer, or replies are combined along a tree.',
    },
  ],
  readings: [
    cite('rfc1045', 'Its flag DRT asks the members to delay their replies.'),
    cite('rfc1112', 'Its hosts also stay silent if another member answers first.'),
    cite('rfc6762', 'If several may answer, each waits 20 to 120 ms.'),
  ],
}
