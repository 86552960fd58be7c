import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Each workstation can have a small disk of its own, or all of them can share a server with a large one. Sharing is cheaper and easier to maintain, but it puts a network between every program and its files. The question is whether users must pay for that with slower file access.',
  prerequisites:
    'Reading a page from a file server takes one request and one reply that carries the data. A disk serves one access at a time. Most of an access is spent moving the arm and waiting for the disk to turn.',
  readFirst: ['page-read'],
  assumptions:
    'The server’s disk is twice as fast as the workstation’s, and the result depends on that choice. Both readers go through a file in order, and ask for each page as soon as they have the previous one. No page is in a cache at the start, and nothing fails.',
  history:
    'In 1983 the usual design gave each workstation a small disk, and used file servers for archives. Most of Stanford’s SUN workstations had no disk at all, which lowered their cost and simplified maintenance. Cheriton and Zwaenepoel called this choice controversial, and defended it with measurements of the V kernel.',
  questions: [
    {
      question: 'What if W’s disk were as fast as the server’s?',
      answer:
        'Then W wins, because D needs the same disk time and the messages as well. The network never makes a read faster. It only gives D access to something better than it could have for itself, such as a faster disk or a larger cache.',
      step: 'both-begin',
      suggestion: { label: 'Give W an equally fast disk', set: { localDiskMs: 20 } },
      facts: [metricIs('remoteToLocalRatio', '>', 1.1)],
    },
    {
      question: 'Would a faster network help much?',
      answer:
        'Not here. Without read-ahead, an Ethernet of 10 Mb/s instead of 3 Mb/s saves little more than 1 ms of the {metric:pageMs@plain} that a page takes. Most of that time belongs to the disk, and most of the rest to the two processors that handle the messages.',
      step: 'first-page',
      suggestion: { label: 'Use a 10 Mb/s Ethernet', set: { network: 'eth10' } },
      facts: [metricIs('pageMs', '>', 24.3), metricIs('pageMs', '<', 24.8)],
    },
    {
      question: 'Does the argument still hold with solid-state disks?',
      answer:
        'The rule holds, but the numbers have to be measured again. What matters is the time for the messages compared with the time for the storage. The faster the local device is, the less a server can save, and the faster the network and its software must be to compete.',
    },
  ],
  readings: [
    cite('cheriton1983', 'It makes the case for workstations without disks.'),
    cite('lazowska1986', 'It asks what happens when many of them share the server.'),
    cite('ostepDisks', 'It explains where a disk’s time goes.'),
  ],
}
