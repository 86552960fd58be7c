import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A server must decide who may read or write each file. On one machine, the kernel can keep each process’s rights where the process cannot touch them. In a distributed system, users control their own machines and can send any bits that they like. So the rights must be safe even in the hands of someone who wants to change them.',
  prerequisites:
    'A client calls a server by sending a request to its port. The operation xor combines two numbers bit by bit, and applying it again with the same number undoes it.',
  assumptions:
    'Mallory can send any message and can listen to the cable. She cannot read S’s memory, invert F, or forge the source address of a packet. The secrets are random, and she tests a guess only by sending it to S. The model’s F is only a toy, which the simulated attacker does not try to break.',
  history:
    'Dennis and Van Horn introduced capabilities in 1966, and early systems needed a large kernel to guard them. For Amoeba, which was meant to run on a great many processors, Mullender and Tanenbaum proposed in the mid-1980s to leave them to ordinary programs, and to protect them by cryptography instead. One mechanism then served both to name an object and to protect it.',
  questions: [
    {
      question: 'How can A take a capability back?',
      answer:
        'S does not know who holds the copies, so it cannot withdraw just one. It can pick a new secret R for the file, which makes every existing capability for that file invalid. A must then give new ones to those who should keep their access. The model does not include this.',
    },
    {
      question: 'What if Mallory’s machine has no F-box?',
      answer:
        'Then she can listen on the public port P itself. When B’s kernel searches for the server, she answers first, and B’s request goes to her, with B’s capability in it.',
      step: 'impostor',
      suggestion: { label: 'Let Mallory listen without an F-box', set: { fBox: 'off' } },
      facts: [metricIs('requestsStolen', '>', 0)],
    },
    {
      question: 'Can Mallory use her check for another file?',
      answer:
        'No. She can change the object number, but S then looks up that file’s secret, which was chosen independently. The check that it computes from this secret will almost certainly differ from hers.',
    },
  ],
  readings: [
    cite('tanenbaum1986', 'It describes these check fields and ports.'),
    cite('ostepAccess', 'It compares capabilities with access control lists.'),
    cite('birgisson2014', 'It lets the holder restrict a token without asking the server.'),
  ],
}
