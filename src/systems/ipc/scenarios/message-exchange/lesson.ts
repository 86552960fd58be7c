import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { MASKED } from '../shared.ts'
import { notes } from './notes.ts'

const CALLED = { kind: 'sendOpen', entity: 'A.client/send1' }
const KERNELS = { figures: ['kernels'], show: { cards: false } }
const LOCAL = is('place', 'local')
const RECEIVED = { kind: 'received', entity: 'A.client/send1' }
const REPLIED = { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'replied' } }
const REPLY_ON_WIRE = { ms: 2.15 }
const RETURNED = { kind: 'sendClose', entity: 'A.client/send1' }
const SENT = { kind: 'packetOut', entity: 'A.client/send1/SEND.1' }
const ANSWERED = { kind: 'replied', entity: 'A.client/send1' }
const BOTH_WAIT = { kind: 'change:state', entity: 'S.server', where: { after: 'receiving' } }
const LOST = { kind: 'lost' }

const ADDED_UP = { from: CALLED, figures: ['processors'], place: 'below' as const }

export const lesson: Lesson = {
  runs: [
    run('remote', 'Between two machines', { overrides: { exchanges: 1 } }),
    run('local', 'On one machine', { overrides: { exchanges: 1, place: 'local' } }),
    run('crashed', 'The server crashes', {
      overrides: { exchanges: 1 },
      interventions: [{ time: 500_000, action: 'crash', target: 'S' }],
    }),
  ],
  story: [
    step('send', 'The client calls Send', {
      aliases: ['problem'],
      run: 'remote',
      at: BOTH_WAIT,
      ...KERNELS,
      text: 'A client and a server share no memory, so they communicate by **message passing**, through their kernels.\n\nThe client passes its request to **Send**. It names the server’s process, not its machine.',
      keywords: { Send: 'Send()' },
      highlight: ['Send()'],
    }),
    step('blocked', 'Send blocks the client', {
      aliases: ['blocked-here'],
      run: 'remote',
      historyFrom: CALLED,
      from: BOTH_WAIT,
      at: RECEIVED,
      ...KERNELS,
      text: 'Send is **synchronous**: the client is blocked while it waits for the reply.\n\nA’s kernel sends the REQUEST over the Ethernet.\n\nThe server has been waiting in **Receive**, which now returns the request.',
      note: 'Why block the client? It usually needs the answer before it can go on, as it would after a procedure call. Blocking also keeps the kernel simple. Each process has at most one request outstanding, so it cannot build up a queue of messages, and it waits for only one reply. A program that wants to do several things at once uses several processes.',
      ties: [
        { sentence: 'A’s kernel', at: SENT, highlight: ['client'] },
        { sentence: 'The server has', at: RECEIVED, highlight: ['client', 'Receive() returns'] },
      ],
      keywords: { REQUEST: 'REQUEST' },
    }),
    step('received', 'The server calls Reply', {
      aliases: ['crossing'],
      historyFrom: CALLED,
      from: RECEIVED,
      at: ANSWERED,
      ...KERNELS,
      text: 'The server passes its answer to **Reply**, and waits in Receive again. Each packet crosses the Ethernet as one frame. If no answer comes, A’s kernel sends the REQUEST again.',
      note: 'A general transport protocol acknowledges each message, because it cannot know whether an answer will follow. This kernel knows that every request gets a reply.\n\nThe REPLY needs no acknowledgement either. If it is lost, A’s kernel sends the REQUEST again, and S’s kernel answers with a copy of the reply that it has saved.',
      highlight: ['Reply()'],
      keywords: { Reply: 'Reply()' },
      ask: 'frames',
    }),
    step('received-here', 'The server receives the message', {
      from: CALLED,
      at: RECEIVED,
      when: [LOCAL],
      ...KERNELS,
      text: 'On one machine, the kernel hands the REQUEST over without using the network. **Receive** returns, and the server runs.',
      highlight: ['Receive() returns'],
    }),
    step('returned', 'The same calls work on one machine', {
      aliases: ['returned-here'],
      run: 'remote',
      from: CALLED,
      at: REPLIED,
      text: 'Now both processes run on A. The programs are the same, but the kernel copies REQUEST and REPLY in memory.\n\nSend blocks for **{metric:exchangeMs@remote}** between two machines, and for only **{metric:exchangeMs@local}** on one.',
      note: 'A remote arrow ends when the receiving kernel has taken the packet. It therefore includes that kernel’s work, and is longer than the packet’s time on the cable.',
      ties: [{ sentence: 'Send blocks', at: REPLIED }],
      keywords: { REQUEST: 'REQUEST', REPLY: 'REPLY' },
      show: { cards: false, axis: 'time', messages: ['Send()', 'REQUEST', 'REPLY'] },
      compare: { run: 'local', from: CALLED, at: REPLIED, place: 'below' },
    }),
    step('reply', 'What does a remote exchange cost?', {
      aliases: ['reply-here'],
      from: CALLED,
      at: SENT,
      figures: ['timing'],
      show: { cards: false },
      compare: { ...ADDED_UP, at: SENT },
      text: 'Between two machines, each kernel builds its packet, copies it to the network, and cleans up once it is on its way.',
      note: 'Two different costs matter. The **latency** is the time for which the client waits, here {metric:exchangeMs@remote}. The processor time limits how many calls a machine can handle. S spends {metric:serverCpuMs@remote} on each, so it can serve about 560 a second, however many clients there are. Faster cleanup would raise that limit, but would not shorten this call.',
      ask: 'overlap',
    }),
    step('failure', 'What if no reply comes?', {
      from: CALLED,
      at: LOST,
      ...KERNELS,
      text: 'S crashes just before the REQUEST arrives, and stays down. A’s kernel will send it again every 100 ms, and make Send fail after five retries.',
      note: 'A’s kernel retries because a lost frame is a likelier cause of silence than a crash. It stops in the end, because otherwise a crashed server would block the client forever.\n\nWe can see that the request never arrived, but A cannot. A program that simply calls again after the error may therefore have its request executed twice.',
      suggestions: [{ label: 'Reboot S', action: 'reboot', target: 'S' }],
      ask: 'crashed',
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question: 'If no frame is lost, how many frames does a reliable exchange need?',
      run: 'remote',
      reveal: {
        to: RETURNED,
        ties: [
          { sentence: 'The REPLY', at: REPLY_ON_WIRE, highlight: ['REPLY'] },
          { sentence: 'Send returns', at: RETURNED, highlight: ['Send() returns'] },
        ],
        keywords: { REQUEST: 'REQUEST', REPLY: 'REPLY' },
      },
      metric: 'framesSent',
      choices: [
        answer('Two, with no separate acknowledgement', '=', 2),
        answer(
          'Three, including one acknowledgement',
          '=',
          3,
          'S need not learn that its reply arrived, because A asks again if it did not.',
        ),
        answer(
          'Four, including two acknowledgements',
          '=',
          4,
          'A separate acknowledgement would tell A nothing new, because S cannot reply to a request that it has not received.',
        ),
      ],
      because:
        'The REPLY also acknowledges the REQUEST, so two frames are enough.\n\nSend returns, and the client runs again.',
    },
    {
      id: 'overlap',
      question:
        'How does the time on both processors, added up, compare with the duration of the call?',
      run: 'remote',
      reveal: {
        to: RETURNED,
        compare: { ...ADDED_UP, at: RETURNED },
        ties: [
          { sentence: 'Each kernel', at: RECEIVED, highlight: ['cleanup'] },
          { sentence: 'That work', at: RETURNED, highlight: ['cleanup', 'REQUEST', 'REPLY'] },
        ],
      },
      metric: 'cpuOverlapMs',
      unit: 'ms',
      choices: [
        answer(
          'Less: both wait for the network',
          '<',
          -0.25,
          'The two frames are short, and a processor has work left to do while its frame is on the cable.',
        ),
        answerBetween(
          'About the same: they take turns',
          -0.25,
          0.25,
          'The two processes take turns, but their kernels do not: a kernel is still working after its packet has left.',
        ),
        answer('More: at times both work at once', '>', 0.25),
      ],
      because:
        'Each kernel cleans up while the other machine handles its packet.\n\nThat work does not delay the call.',
    },
    {
      id: 'crashed',
      question: 'What can the client conclude then?',
      run: 'crashed',
      reveal: {
        to: RETURNED,
        ties: [{ sentence: 'So Send', at: RETURNED, highlight: ['Send() fails'] }],
        invariants: ['requests-finish'],
        keywords: { 'Send fails': 'Send() fails' },
      },
      metric: 'clientOutcomeState',
      choices: [
        answer(
          'S has executed the request',
          '=',
          'executed',
          'Only a reply would show that S has the request, because there is no separate acknowledgement.',
        ),
        answer(
          'S has not executed it',
          '=',
          'surely-not-executed',
          'We can see that, but no message tells A when S crashed.',
        ),
        answer('It cannot tell', '=', 'maybe-executed'),
      ],
      because:
        'A’s kernel hears nothing, just as if S had executed the request and then crashed.\n\nSo Send fails with an unknown outcome. The kernel can hide a server’s location, but not its silence.',
    },
  ],
  invariants: ['received-once', 'requests-finish'],
  suggestions: [
    { label: 'Run the server on A', set: { place: 'local' }, when: [is('place', 'remote')] },
    {
      label: 'Lose the first request',
      action: 'lose',
      target: 'A.client/send1/SEND.1',
      at: { ms: 0 },
      when: [is('place', 'remote')],
    },
  ],
  outcomes: [
    outcome('The network is not used', {
      when: [LOCAL],
      witness: REPLIED,
      figures: ['sequence'],
      show: { machines: ['A'] },
      text: 'The programs are unchanged, but the kernel copies the messages in memory. An exchange takes **{metric:exchangeMs}**.',
    }),
    MASKED,
  ],
  notes,
  takeaway: {
    sandbox: 'lost-reply',
    title: 'Three calls and two messages',
    picture: { run: 'remote', from: CALLED, at: REPLIED, ...KERNELS },
    sources:
      'The calls and their timings follow Cheriton and Zwaenepoel, “The Distributed V Kernel and its Performance for Diskless Workstations” (1983). The processor costs are fitted to its Tables 4-1, 5-1 and 5-2.',
    text: 'Send, Receive and Reply form a synchronous **request-reply protocol**. The same calls work locally and remotely, and the reply doubles as the acknowledgement.',
    today:
      'The QNX microkernel has the same three calls, and its sender also blocks until the reply.',
    omits: 'The model has no marshalling, authentication or asynchronous sends.',
  },
}
