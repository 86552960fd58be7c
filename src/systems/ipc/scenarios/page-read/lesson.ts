import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { above, is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { MASKED, UNDISTURBED } from '../shared.ts'
import { notes } from './notes.ts'

const CALLED = { kind: 'sendOpen', entity: 'W.client/send1' }
const RETURNED = { kind: 'sendClose', entity: 'W.client/send1' }
const CALLED_AGAIN = { kind: 'sendOpen', entity: 'W.client/send2' }
const RETURNED_AGAIN = { kind: 'sendClose', entity: 'W.client/send2' }
const CORRECT = { trespass: 'none' }
const ONE_CALL = { from: CALLED, at: RETURNED, show: { cards: false, axis: 'time' } } as const
const WRITTEN = { kind: 'segmentWritten' }
const TRESPASSED = { ...WRITTEN, entity: 'W.client/send2' }

export const lesson: Lesson = {
  runs: [
    run('move', 'Read with a separate transfer', { overrides: { ...CORRECT, segments: 'off' } }),
    run('read', 'Read with the page in the reply', { overrides: CORRECT }),
    run('fetch', 'Write with a separate transfer', {
      overrides: { ...CORRECT, segments: 'off', direction: 'write' },
    }),
    run('write', 'Write with the page in the request', {
      overrides: { ...CORRECT, direction: 'write' },
    }),
    run('unchecked', 'Without the access check', {
      overrides: { trespass: 'outside', grantCheck: 'off' },
    }),
    run('checked', 'With the access check', { overrides: { trespass: 'outside' } }),
  ],
  story: [
    step('received', 'A page does not fit in a message', {
      aliases: ['ask', 'grant'],
      from: CALLED,
      at: { kind: 'received', entity: 'W.client/send1' },
      assumes: [is('segments', 'on')],
      text: 'Diskless workstation W keeps its files on server F, which has them in memory. A page has {switch:pageBytes}, but a message of the V kernel holds only 32.\n\nSo the request grants a **segment**: a buffer in W’s memory that F may access until it replies.',
      note: 'Small messages of one fixed size keep the kernel simple and fast, because it can set aside room for them in advance. Large data needs no such room in the kernel. W is blocked until the reply, so its buffer is ready and unused, and the page can be copied straight into it.',
      ties: [{ sentence: 'So the request', at: { kind: 'packetOut' }, highlight: ['W: Buffer'] }],
      keywords: { request: 'READ' },
    }),
    step('moves', 'The server moves the page', {
      from: { kind: 'received' },
      at: WRITTEN,
      text: 'F calls **MoveTo**, which sends the page as DATA. MoveTo must tell F whether the page has arrived. If the READ or the REPLY is lost, W simply asks again.',
      highlight: ['DATA', 'W: Buffer'],
      ask: 'frames',
      historyFrom: CALLED,
      keywords: { DATA: 'DATA' },
    }),
    step('rides', 'The reply can carry the page', {
      aliases: ['returned', 'wire'],
      run: 'read',
      ...ONE_CALL,
      highlight: ['REPLY + page'],
      text: 'A packet can hold a page as well as a message. With **piggybacking**, the page travels in the same packet as the REPLY. If that packet is lost, W repeats its request, so no ACK is needed.\n\nTwo packets replace four, and a read takes **{metric:pageReadMs@read}** instead of {metric:pageReadMs@move}.',
      note: 'The same 512 bytes cross the network in both designs. The saving comes from the two short packets that disappear. Each must be built, copied to an interface, and handled in an interrupt at the other end, however little it carries.\n\nOn a local network, this work takes longer than the transmission of a short packet, so the number of packets matters as well as the number of bytes.',
      compare: { run: 'move', ...ONE_CALL, place: 'below' },
      ties: [{ sentence: 'Two packets', at: RETURNED }],
      keywords: { REPLY: 'REPLY*' },
    }),
    step('rode', 'For a write, the request carries it', {
      aliases: ['written'],
      run: 'write',
      ...ONE_CALL,
      highlight: ['WRITE + page'],
      text: 'The page can travel in the WRITE request. Otherwise, F must fetch it with **MoveFrom**, the opposite of MoveTo: it sends MOVE-FROM, and W answers with DATA.\n\nPiggybacking again saves a round trip: a write takes **{metric:pageWriteMs@write}** instead of {metric:pageWriteMs@fetch}.',
      compare: { run: 'fetch', ...ONE_CALL, place: 'below' },
      ties: [{ sentence: 'Piggybacking', at: RETURNED }],
      keywords: { WRITE: 'WRITE*' },
    }),
    step('refused', 'A faulty server could write anywhere', {
      aliases: ['trespassed'],
      run: 'unchecked',
      from: CALLED_AGAIN,
      at: TRESPASSED,
      text: 'W reads page 2, with piggybacking. A bug makes F call MoveTo anyway, with an address beyond the segment.\n\nIf nobody checks that address, the DATA overwrites other data in W’s memory.',
      suggestions: [{ label: 'Turn the access check on', set: { grantCheck: 'on' } }],
      invariants: ['segment-bounds'],
      ties: [{ sentence: 'If nobody', at: TRESPASSED, highlight: ['DATA', 'overwritten'] }],
      keywords: { DATA: 'DATA', overwrites: 'overwritten' },
    }),
    step('denied', 'The segment protects the client', {
      run: 'checked',
      from: CALLED_AGAIN,
      at: RETURNED_AGAIN,
      text: 'Now F’s kernel checks every transfer against the segment.\n\nThe faulty MoveTo is **denied**, and sends nothing.\n\nPage 2 arrives with the REPLY as usual, and W’s other data is intact.',
      note: 'The request names the segment’s address and length, and whether F may read or write it. F’s kernel has that request, so it can refuse a transfer without asking W. W need not trust the server program with the rest of its memory, but it does trust the kernel under it.\n\nAccess ends with the reply, because W then runs again and may use the buffer for something else.',
      ties: [
        { sentence: 'The faulty', at: { kind: 'moveRefused' }, highlight: ['* denied'] },
        { sentence: 'Page 2', at: RETURNED_AGAIN, highlight: ['* denied', 'W: Beyond'] },
      ],
      keywords: { denied: '* denied' },
      suggestions: [],
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question: 'If nothing is lost, how many packets does the whole read take?',
      run: 'move',
      reveal: {
        to: RETURNED,
        ties: [
          { sentence: 'MoveTo waits', at: { kind: 'moveClose' }, highlight: ['ACK'] },
          { sentence: 'The REPLY', at: RETURNED, highlight: ['REPLY', 'W: Access'] },
        ],
        keywords: { ACK: 'ACK', REPLY: 'REPLY' },
      },
      metric: 'framesPerPage',
      choices: [
        answer(
          'Three',
          '=',
          3,
          'That counts READ, DATA and REPLY, but MoveTo cannot return until W has acknowledged the DATA.',
        ),
        answer('Four', '=', 4),
        answer(
          'Five',
          '=',
          5,
          'The REPLY needs no ACK, because W repeats its request if the REPLY is lost.',
        ),
        answer(
          'Six',
          '=',
          6,
          'That gives each of the three packets its own ACK, but READ and REPLY need none.',
        ),
      ],
      because:
        'MoveTo waits for an ACK.\n\nThe REPLY acknowledges the request, and ends F’s access. Every page costs two round trips.',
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
    { label: 'Use 4 KB pages', set: { pageBytes: 4096 } },
  ],
  outcomes: [
    MASKED,
    outcome('The page needs more than one packet', {
      when: [above('pageBytes', 1024), UNDISTURBED],
      witness: RETURNED,
      figures: ['sequence'],
      text: 'A packet carries at most 1,024 bytes of data, so piggybacking covers no more than 1 KB of a page. The rest needs a separate transfer, and a page takes {metric:framesPerPage} packets in all.',
      lesson: 'program-load',
    }),
    outcome('The kernel denies the illegal transfer', {
      when: [is('trespass', 'outside'), UNDISTURBED],
      witness: { ...RETURNED_AGAIN, after: { kind: 'moveRefused' } },
      highlight: ['* denied'],
      text: 'F’s MoveTo beyond the segment fails, and only the page that W asked for is transferred.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Two packets instead of four',
    picture: 'rides',
    sources:
      'The protocol and its timings follow Cheriton and Zwaenepoel, “The Distributed V Kernel and its Performance for Diskless Workstations” (1983). The processor costs are fitted to its Tables 5-2 and 6-1, but the elapsed time of a remote page is predicted.',
    text: '**Piggybacking** a page on the request or the reply cuts remote file access from four packets to two. Segments limit which memory a server can touch, and for how long.',
    slider: {
      question: 'Up to what size does a page need only two frames?',
      switch: 'pageBytes',
      step: 'rides',
    },
    today: 'NFS also carries the data in the reply to a READ, and in the request of a WRITE.',
    omits: 'The model has no disks or caches: the file is in the server’s memory.',
  },
}
