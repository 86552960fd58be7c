import {
  answer,
  answerBetween,
  is,
  isNot,
  type Lesson,
  metricIs,
  step,
} from '../../../../document/shorthand.ts'
import { failedSends, OTHER_OUTCOMES } from '../shared.ts'

const READ = is('direction', 'read')
const WRITE = is('direction', 'write')
const PIGGYBACKED = is('segments', 'on')
const FAULTY_SERVER = isNot('trespass', 'none')
const REPLIED = { kind: 'sendClose', entity: 'W.client/send1', where: { result: 'replied' } }
const RETURNED = { kind: 'sendClose', entity: 'W.client/send1' }

export const lesson: Lesson = {
  story: [
    step('ask', 'Remote file access', {
      at: { ms: 0 },
      text: 'Workstation W has no disk. It accesses files on server F, one page of **{switch:pageBytes}** at a time.\n\nA V message holds only 32 bytes, so the page needs another way to travel.',
      highlight: ['W', 'F'],
      look: ['W.client', 'F.server'],
      layer: 'message',
    }),
    step('grant', 'The client grants access to a buffer', {
      at: { kind: 'packetOut', entity: 'W.client/send1/SEND.1' },
      text: 'The request names a **segment**: a buffer in W’s memory that the server may access until it replies.',
      highlight: ['W: Segment'],
      look: ['W.client'],
      layer: 'message',
    }),
    step('received', 'The server receives the request', {
      at: { kind: 'received', entity: 'W.client/send1' },
      text: 'F can transfer the page with **MoveTo** or MoveFrom, a reliable transfer with its own packets.',
      highlight: ['F', 'W: Segment'],
      look: ['F.server', 'W.client'],
      layer: 'message',
      ask: 'frames',
    }),
    step('rides', 'The reply carries the page', {
      at: { kind: 'packetIn', entity: 'W.client/send1/REPLY.1' },
      when: [PIGGYBACKED, READ],
      text: 'This run uses **piggybacking**: up to 1,024 bytes travel in the REPLY, which has to be sent anyway. One packet is the data, the reply and the acknowledgement.',
      highlight: ['REPLY + page'],
      look: ['F.server'],
      layer: 'message',
    }),
    step('rode', 'The request carried the page', {
      at: { kind: 'replied', entity: 'W.client/send1' },
      when: [PIGGYBACKED, WRITE],
      text: 'This run uses **piggybacking**: up to 1,024 bytes travel in the WRITE request, which has to be sent anyway.',
      highlight: ['WRITE + page'],
      look: ['F.server'],
      layer: 'message',
    }),
    step('moves', 'The page needs its own packets', {
      at: { kind: 'moveClose', entity: 'W.client/send1/move1' },
      when: [is('segments', 'off')],
      text: 'Without piggybacking, the page travels as DATA before F can reply. That adds a round trip to every page.',
      highlight: ['DATA'],
      look: ['F.server', 'W.client'],
      layer: 'message',
    }),
    step('returned', 'The read completes', {
      at: REPLIED,
      when: [READ],
      text: 'A page takes **{metric:pageReadMs}**, which includes a copy by each processor.',
      highlight: ['Pages done'],
      look: ['W.client'],
      layer: 'message',
      ask: 'wire',
    }),
    step('written', 'The write completes', {
      at: REPLIED,
      when: [WRITE],
      text: 'A page takes **{metric:pageWriteMs}**, which includes a copy by each processor.',
      highlight: ['Pages done'],
      look: ['W.client'],
      layer: 'message',
      ask: 'wire',
    }),
    step('refused', 'The kernel protects the client’s memory', {
      at: { kind: 'change:text', entity: 'F.server/trespass', where: { after: 'refused' } },
      when: [is('grantCheck', 'on'), FAULTY_SERVER],
      text: 'On the second page, a bug makes the server call MoveTo on memory for which it has no grant. Its kernel **denies access**. Only the page that W asked for is transferred.',
      highlight: ['access denied', 'Illegal MoveTo'],
      look: ['F.server'],
      layer: 'message',
    }),
    step('trespassed', 'The server corrupts the client’s memory', {
      at: { kind: 'change:text', entity: 'F.server/trespass', where: { after: 'done' } },
      when: [is('grantCheck', 'off'), FAULTY_SERVER],
      text: 'On the second page, a bug makes the server call MoveTo on memory for which it has no grant. Nothing checks it, so the DATA **overwrites** W’s memory.',
      highlight: ['DATA', 'Illegal MoveTo'],
      look: ['F.server'],
      layer: 'message',
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question:
        'Suppose F sends a 512-byte page with MoveTo and then replies. How many packets does the read take?',
      overrides: {
        segments: 'off',
        grantCheck: 'on',
        trespass: 'none',
        direction: 'read',
        pageBytes: 512,
      },
      premise: [{ occurs: { kind: 'moveOpen', where: { bytes: 512 } } }],
      reveal: { to: RETURNED, highlight: ['DATA', 'ACK'] },
      metric: 'framesPerPage',
      choices: [
        answer('Two: request, reply', '=', 2),
        answer('Three: request, data, reply', '=', 3),
        answer('Four: request, data, acknowledgement, reply', '=', 4),
        answer('More than four', '>', 4),
      ],
      because:
        'MoveTo waits for its own ACK before F can reply, so every page costs two round trips.',
    },
    {
      id: 'wire',
      question:
        'The network carries about 370 bytes per ms. For how much of that time is it transmitting?',
      premise: [metricIs('retransmissions', '=', 0)],
      reveal: { to: RETURNED, figure: 'timing', highlight: ['Network'] },
      metric: 'wireSharePercent',
      unit: '%',
      choices: [
        answer('Under a fifth', '<', 20),
        answerBetween('About a third', 20, 42),
        answerBetween('About half', 42.0001, 65),
        answer('Most of it', '>', 65),
      ],
      because:
        'The sender copies every byte into its interface, and the receiver copies it out. Other kernel work takes the rest.',
    },
  ],
  invariants: ['segment-bounds', 'same-bytes'],
  suggestions: [
    {
      label: 'Lose the first reply',
      action: 'lose',
      target: 'W.client/send1/REPLY.1',
      at: { ms: 0 },
    },
    {
      label: 'Turn the access check off',
      set: { grantCheck: 'off' },
      when: [is('grantCheck', 'on')],
    },
  ],
  outcomes: [...failedSends('W.*/send*'), ...OTHER_OUTCOMES],
  takeaway: {
    text: '**Piggybacking** a page on the request or the reply cuts remote file access from four packets to two. Segments limit which memory a server can touch, and for how long.',
    today:
      'NFS carries data in READ replies and WRITE requests. RDMA grants access to registered memory regions.',
    omits: 'Disks and caches: the file is in the server’s memory.',
    next: 'program-load',
  },
}
