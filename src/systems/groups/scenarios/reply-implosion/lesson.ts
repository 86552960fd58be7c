import {
  answer,
  answerBetween,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

export const lesson: Lesson = {
  story: [
    step('problem', 'Many replies, one receiver', {
      at: { ms: 0 },
      text: 'Client A queries a group of {switch:members} members and wants every reply.\n\nIts network interface holds each incoming frame in a **receive buffer** until the kernel has copied it out. Too many replies at once cause **reply implosion**.',
      highlight: ['Process group', 'A: Buffers'],
      look: ['A.client'],
    }),
    step('sent', 'A multicast synchronises the members', {
      at: { kind: 'received', entity: 'A.client/send1', nth: -1 },
      text: 'QUERY reaches all members at almost the same instant. They do the same work, so their replies will all be ready together.',
      highlight: ['QUERY', 'Process group'],
      look: ['A.client'],
    }),
    step('spread', 'Jitter spreads the replies', {
      at: { kind: 'packetOut', entity: 'A.client/send1/REPLY.1' },
      when: [is('jitter', 'on')],
      text: 'Each member waits a random time of up to {switch:replyJitterMs} before it replies. This **jitter** turns one burst into a stream.',
      highlight: ['Process group'],
      look: ['A.client'],
      figure: 'buffers',
    }),
    step('taken', 'Replies fill the buffers', {
      at: { kind: 'accepted', where: { receiver: 'A' }, nth: 2 },
      text: 'The members take turns on the Ethernet, which can deliver a reply every 0.1 to 0.2 ms.\n\nEach one needs a free buffer. A’s kernel needs {switch:drainMicros} to process each frame.',
      highlight: ['A: Buffers'],
      look: ['A.client'],
      figure: 'buffers',
    }),
    step('predict', 'Can A keep up?', {
      at: { kind: 'accepted', where: { receiver: 'A' }, nth: 2 },
      text: 'The cable itself loses nothing.',
      highlight: ['A: Buffers'],
      look: ['A.client'],
      figure: 'buffers',
      ask: 'lost',
    }),
    step('bounced', 'Receiver overrun', {
      at: { kind: 'overrun', entity: 'A.client/send1/REPLY.*' },
      text: 'This is the first loss. A reply arrives intact, but every buffer is full, so the interface drops it: an **overrun**.\n\nThe member that sent it sees a successful transmission.',
      highlight: ['A: Buffers', 'Overruns'],
      look: ['A.client'],
      figure: 'buffers',
    }),
    step('result', 'Lost replies are not retransmitted', {
      at: { kind: 'runEnd' },
      text: 'One reply completes a group Send, so A’s kernel does not ask again.\n\nIn this run {metric:repliesLost} of {switch:members} replies were lost to overruns.',
      highlight: ['A: Replies'],
      look: ['A.client'],
      figure: 'buffers',
    }),
    step('end', 'Does a random delay help?', {
      at: { kind: 'runEnd' },
      text: 'With **jitter**, each member waits a random time before it replies.',
      highlight: ['Process group'],
      look: ['A.client'],
      figure: 'buffers',
      ask: 'jitter',
    }),
  ],
  predictions: [
    {
      id: 'lost',
      question:
        'Sixteen members reply at once. A has two buffers and needs 0.5 ms per frame. How many replies are lost?',
      overrides: { jitter: 'off', members: 16, nicBuffers: 2, drainMicros: 500 },
      premise: [
        is('jitter', 'off'),
        is('members', 16),
        is('nicBuffers', 2),
        is('drainMicros', 500),
      ],
      reveal: {
        from: { kind: 'replied' },
        to: { kind: 'runEnd' },
        figure: 'buffers',
        highlight: ['Overruns', 'A: Replies'],
      },
      metric: 'repliesLostPercent',
      unit: '%',
      choices: [
        answer('None: the cable delivers one at a time', '=', 0),
        answerBetween('A few', 0.001, 35),
        answer('About half, or more', '>', 35),
      ],
      because:
        'Replies arrive several times faster than A frees its buffers. This is **reply implosion**: the bottleneck is the receiver, not the network.',
    },
    {
      id: 'jitter',
      question:
        'The sixteen members spread their replies over 30 ms. A still has two buffers and needs 0.5 ms per frame. What happens?',
      overrides: { jitter: 'on', replyJitterMs: 30, members: 16, nicBuffers: 2, drainMicros: 500 },
      premise: [
        is('jitter', 'on'),
        is('replyJitterMs', 30),
        is('members', 16),
        is('nicBuffers', 2),
      ],
      reveal: {
        from: { kind: 'replied' },
        to: { kind: 'runEnd' },
        figure: 'buffers',
        highlight: ['A: Replies'],
      },
      metric: 'repliesLostPercent',
      unit: '%',
      choices: [
        answer('Many are still lost: there are as many replies as before', '>', 20),
        answer('Few or none are lost', '<=', 20),
      ],
      because:
        'Replies now arrive 2 ms apart on average, so A usually has a free buffer. The price is latency, and the delay must grow with the size of the group.',
    },
  ],
  invariants: ['buffer-bound', 'queries-finish'],
  suggestions: [
    { label: 'Add jitter', set: { jitter: 'on' }, when: [is('jitter', 'off')] },
    { label: 'Give A eight buffers', set: { nicBuffers: 8 } },
    {
      label: 'Slow A to half speed',
      action: 'slow',
      target: 'A',
      amount: 50,
      at: { kind: 'received' },
    },
  ],
  outcomes: [
    outcome('The client crashes', {
      when: [{ occurs: { kind: 'crash', entity: 'A' } }],
      text: 'A loses its count of replies. The members are not told, and anything that they have already done stays done.',
      lesson: 'lost-reply',
    }),
    outcome('The query gets no reply', {
      when: [metricIs('firstReplyMs', '=', 'none')],
      text: 'No reply reaches the client process.',
      lesson: 'first-reply',
    }),
    outcome('Replies overrun A’s buffers', {
      when: [metricIs('repliesLost', '>', 0)],
      text: 'A’s interface drops {metric:repliesLostPercent} of the replies because no buffer is free.',
    }),
    outcome('No overrun', {
      when: [metricIs('repliesLost', '=', 0)],
      text: 'Every reply that reaches A finds a free buffer.',
    }),
  ],
  takeaway: {
    text: 'One multicast can trigger more replies than its sender can absorb. Buffers hold a burst and jitter spreads it, but both must grow with the group.',
    today: 'TCP incast in data centres. IGMP and mDNS delay their replies at random.',
    omits: 'Reply suppression and aggregation trees. The time per frame is our estimate.',
    next: 'nobody-holds-the-list',
  },
}
