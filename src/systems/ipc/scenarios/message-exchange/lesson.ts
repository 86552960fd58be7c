import { answer, answerBetween, is, type Lesson, step } from '../../../../document/shorthand.ts'
import { failedSends, OTHER_OUTCOMES } from '../shared.ts'

const REMOTE = is('place', 'remote')
const LOCAL = is('place', 'local')
const BLOCKED = { kind: 'change:state', entity: 'A.client', where: { after: 'awaiting-reply' } }
const RECEIVED = { kind: 'received', entity: 'A.client/send1' }
const REPLIED = { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'replied' } }
const RETURNED = { kind: 'sendClose', entity: 'A.client/send1' }

export const lesson: Lesson = {
  story: [
    step('problem', 'Processes that share no memory', {
      at: { ms: 0 },
      text: 'A client and a server may run on different machines, so they communicate by **message passing**.\n\nThe V kernel offers three calls for this: Send, Receive and Reply.',
      highlight: ['A', 'S'],
      look: ['A.client'],
      layer: 'message',
    }),
    step('send', 'The client calls Send', {
      at: { kind: 'sendOpen', entity: 'A.client/send1' },
      text: 'The client passes a 32-byte request to **Send**. It names the server’s process, not its machine, so the same call works wherever the server runs.',
      highlight: ['Send()'],
      look: ['A.client'],
      layer: 'message',
    }),
    step('blocked', 'Send blocks the client', {
      at: BLOCKED,
      when: [REMOTE],
      text: 'Send is **synchronous**: the client waits until the server has received the request and replied.',
      highlight: ['blocked in Send'],
      look: ['A.client'],
      layer: 'message',
      ask: 'frames',
    }),
    step('blocked-here', 'Send blocks the client', {
      at: BLOCKED,
      when: [LOCAL],
      text: 'Send is **synchronous**: the client waits until the server, here on the same machine, has replied.',
      highlight: ['blocked in Send'],
      look: ['A.client'],
      layer: 'message',
      ask: 'frames',
    }),
    step('crossing', 'The request crosses the network', {
      at: { kind: 'transmitClose', entity: 'A.client/send1/SEND.1/*', where: { outcome: 'whole' } },
      when: [REMOTE],
      text: 'A’s kernel transmits the REQUEST in one Ethernet frame, which takes **{metric:frameMicros}**. The server is blocked in Receive, waiting for any client.',
      highlight: ['REQUEST', 'blocked in Receive'],
      look: ['A.client/send1/SEND.1'],
      layer: 'frame',
    }),
    step('received', 'The server receives the message', {
      at: RECEIVED,
      when: [REMOTE],
      text: '**Receive** returns the request, and the server runs. The client stays blocked, so it never has more than one request outstanding.',
      highlight: ['Receive() returns', 'blocked in Send'],
      look: ['S.server', 'A.client'],
      layer: 'message',
    }),
    step('received-here', 'The server receives the message', {
      at: RECEIVED,
      when: [LOCAL],
      text: 'The kernel hands the REQUEST over without using the network. **Receive** returns, and the server runs.',
      highlight: ['Receive() returns', 'REQUEST'],
      look: ['A.server', 'A.client'],
      layer: 'message',
    }),
    step('reply', 'The server replies', {
      at: { kind: 'packetOut', entity: 'A.client/send1/REPLY.1' },
      when: [REMOTE],
      text: '**Reply** does not block. Each kernel sends its packet first and cleans up afterwards.',
      highlight: ['Reply()', 'REPLY'],
      look: ['S.server'],
      layer: 'message',
      ask: 'overlap',
    }),
    step('reply-here', 'The server replies', {
      at: { kind: 'replied', entity: 'A.client/send1' },
      when: [LOCAL],
      text: '**Reply** does not block, because the client is already waiting for it.',
      highlight: ['Reply()'],
      look: ['A.server'],
      layer: 'message',
      ask: 'overlap',
    }),
    step('returned', 'Send returns with the reply', {
      at: REPLIED,
      when: [REMOTE],
      text: 'The REPLY unblocks the client, which can make its next call. At {switch:clock} an exchange between two machines takes **{metric:exchangeMs}** on average.',
      highlight: ['REPLY', 'Replies'],
      look: ['A.client'],
      layer: 'transaction',
    }),
    step('returned-here', 'Send returns with the reply', {
      at: REPLIED,
      when: [LOCAL],
      text: 'The REPLY unblocks the client, which can make its next call. At {switch:clock} an exchange on one machine takes **{metric:exchangeMs}** on average.',
      highlight: ['REPLY', 'Replies'],
      look: ['A.client'],
      layer: 'transaction',
    }),
    step('failure', 'What if no reply comes?', {
      at: { kind: 'runEnd' },
      text: 'The client’s kernel starts a timer with every remote request.',
      highlight: ['A'],
      look: ['A.client'],
      layer: 'transaction',
      ask: 'crashed',
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question:
        'The client’s kernel must learn that the request arrived. How many Ethernet frames does one exchange need in this run?',
      premise: [{ never: { kind: 'lost' } }],
      reveal: { to: RETURNED, highlight: ['REQUEST', 'REPLY'] },
      metric: 'framesPerExchange',
      choices: [
        answer('None', '=', 0),
        answer('Two: the request and the reply', '=', 2),
        answer('Three: the request is also acknowledged', '=', 3),
        answer('Four: both are acknowledged', '=', 4),
      ],
      because:
        'The REPLY also acknowledges the REQUEST, so two frames are enough between machines. On one machine no frame is needed.',
    },
    {
      id: 'overlap',
      question:
        'One client calls a remote server. Add up the processor time on both machines. How does it compare with the duration of the call?',
      overrides: { place: 'remote', clients: 1 },
      premise: [{ occurs: { kind: 'packetOut' } }, is('clients', 1)],
      reveal: { to: RETURNED, figure: 'timing', highlight: ['cleanup'] },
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
      question:
        'The server’s machine S crashes just before a request arrives. What happens to the client?',
      overrides: { place: 'remote', clients: 1, exchanges: 1 },
      interventions: [{ time: 500_000, action: 'crash', target: 'S' }],
      premise: [{ occurs: { kind: 'crash', entity: 'S' } }, { never: { kind: 'received' } }],
      reveal: { to: RETURNED, highlight: ['timeout', 'call fails'] },
      metric: 'clientOutcomeState',
      choices: [
        answer('It stays blocked forever', '=', 'waiting'),
        answer('Send returns an error after several retries', '=', 'maybe-executed'),
        answer('Send returns a reply as usual', '=', 'executed'),
      ],
      because:
        'A’s kernel retransmits after each timeout and finally reports an error. The kernel can hide where a server is, but not that it has failed.',
    },
  ],
  invariants: ['received-once', 'requests-finish'],
  suggestions: [
    { label: 'Run the server on A', set: { place: 'local' }, when: [is('place', 'remote')] },
    { label: 'Run the server on S', set: { place: 'remote' }, when: [is('place', 'local')] },
    {
      label: 'Lose the first request',
      action: 'lose',
      target: 'A.client/send1/SEND.1',
      at: { ms: 0 },
      when: [is('place', 'remote')],
    },
  ],
  outcomes: [...failedSends('A.*/send*'), ...OTHER_OUTCOMES],
  takeaway: {
    text: 'Send, Receive and Reply form a synchronous **request-reply protocol**. The same calls work locally and remotely, and the reply doubles as the acknowledgement.',
    today:
      'IPC in the QNX and seL4 microkernels, and the request-reply pattern of every RPC framework.',
    omits: 'Marshalling, authentication and asynchronous sends.',
    next: 'where-the-millisecond-goes',
  },
}
