import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson } from '../../../../document/shorthand.ts'
import { MASKED } from '../shared.ts'

const CALLED = { kind: 'sendOpen', entity: 'A.client/send1' }
const KERNELS = { figures: ['kernels'], show: { cards: false } }
const LOCAL = is('place', 'local')
const BLOCKED = { kind: 'packetOut', entity: 'A.client/send1/SEND.1' }
const RECEIVED = { kind: 'received', entity: 'A.client/send1' }
const REPLIED = { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'replied' } }
const REPLY_ON_WIRE = { ms: 2.15 }
const RETURNED = { kind: 'sendClose', entity: 'A.client/send1' }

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
      at: CALLED,
      text: 'A client and a server share no memory, so they communicate by **message passing**. The V kernel offers three calls: Send, Receive and Reply.\n\nThe client passes a 32-byte request to **Send**. It names the server’s process, not its machine.',
      ...KERNELS,
      highlight: ['Send()'],
    }),
    step('blocked', 'Send blocks the client', {
      aliases: ['blocked-here'],
      run: 'remote',
      from: CALLED,
      at: BLOCKED,
      text: 'Here the server is on another machine. Send is **synchronous**: the client waits until the server has received the request and replied.',
      highlight: ['blocked in Send'],
    }),
    step('received', 'The server receives the message', {
      aliases: ['crossing'],
      at: RECEIVED,
      ...KERNELS,
      text: 'The server has called **Receive**, and blocked. When the REQUEST arrives, Receive returns and the server runs.',
      highlight: ['Receive() returns', 'client'],
      ask: 'frames',
    }),
    step('received-here', 'The server receives the message', {
      from: CALLED,
      at: RECEIVED,
      when: [LOCAL],
      text: 'On one machine, the kernel hands the REQUEST over without using the network. **Receive** returns, and the server runs.',
      highlight: ['Receive() returns', 'REQUEST'],
    }),
    step('reply', 'The server replies', {
      aliases: ['reply-here'],
      at: REPLY_ON_WIRE,
      figures: ['timing'],
      show: { cards: false },
      text: 'With two machines again, the REPLY is on the network. Each kernel copies its packet out first, and cleans up afterwards.',
      highlight: ['REPLY'],
      ask: 'overlap',
    }),
    step('returned', 'Send returns with the reply', {
      aliases: ['returned-here'],
      run: 'remote',
      from: CALLED,
      at: REPLIED,
      text: 'The REPLY unblocks the client after **{metric:exchangeMs@remote}**.\n\nThe same three calls work on one machine. The kernel then copies the messages in memory, and the exchange takes {metric:exchangeMs@local}.',
      show: { cards: false, axis: 'time', messages: ['Send()', 'REQUEST', 'REPLY'] },
      compare: { run: 'local', from: CALLED, at: REPLIED, place: 'below' },
      invariants: ['received-once', 'requests-finish'],
    }),
    step('failure', 'What if no reply comes?', {
      from: CALLED,
      at: { kind: 'lost' },
      text: 'The client’s kernel starts a timer with every remote request. Here S crashes just before the request arrives.',
      highlight: ['crashed'],
      suggestions: [{ label: 'Reboot S', action: 'reboot', target: 'S' }],
      ask: 'crashed',
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question:
        'The client’s kernel must learn that the request arrived. How many Ethernet frames does one exchange need?',
      run: 'remote',
      reveal: { to: REPLY_ON_WIRE, ...KERNELS, highlight: ['REQUEST', 'REPLY'] },
      metric: 'framesPerExchange',
      choices: [
        answer('Two: the request and the reply', '=', 2),
        answer('Three: the request is also acknowledged', '=', 3),
        answer('Four: both are acknowledged', '=', 4),
        answer('None: it is copied in memory', '=', 0),
      ],
      because:
        'The REPLY also acknowledges the REQUEST, so two frames are enough.\n\n**Reply** does not block, so the server is already back in Receive.',
    },
    {
      id: 'overlap',
      question:
        'Add up the processor time on both machines until Send returns. How does it compare with the duration of the call?',
      run: 'remote',
      reveal: {
        to: RETURNED,
        figures: ['timing'],
        show: { cards: false },
        highlight: ['cleanup', 'REQUEST', 'REPLY'],
        compare: { at: RETURNED, figures: ['processors'], place: 'below' },
      },
      metric: 'cpuOverlapMs',
      unit: 'ms',
      choices: [
        answer('Less: both wait for the network', '<', -0.25),
        answerBetween('About the same: they take turns', -0.25, 0.25),
        answer('More: at times both work at once', '>', 0.25),
      ],
      because:
        'Each kernel does its cleanup while the packet travels and the other machine handles it. That work uses processor time, but does not delay the call.',
    },
    {
      id: 'crashed',
      question: 'What happens to the client?',
      run: 'crashed',
      reveal: { to: RETURNED, highlight: ['call fails'], invariants: ['requests-finish'] },
      metric: 'clientOutcomeState',
      choices: [
        answer('Send stays blocked forever', '=', 'waiting'),
        answer('Send returns an error later', '=', 'maybe-executed'),
        answer('Send returns a reply as usual', '=', 'executed'),
      ],
      because:
        'A’s kernel retransmits after each timeout and finally reports an error. The kernel can hide where a server is, but not that it has failed.',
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
  takeaway: {
    title: 'Three calls and two messages',
    picture: { run: 'remote', at: REPLIED, ...KERNELS },
    sources:
      'The calls and their timings follow Cheriton and Zwaenepoel, “The Distributed V Kernel and its Performance for Diskless Workstations” (1983). The processor costs are fitted to its Tables 4-1, 5-1 and 5-2.',
    text: 'Send, Receive and Reply form a synchronous **request-reply protocol**. The same calls work locally and remotely, and the reply doubles as the acknowledgement.',
    today:
      'IPC in the QNX and seL4 microkernels, and the request-reply pattern of every RPC framework.',
    omits: 'The model has no marshalling, authentication or asynchronous sends.',
    next: 'where-the-millisecond-goes',
  },
}
