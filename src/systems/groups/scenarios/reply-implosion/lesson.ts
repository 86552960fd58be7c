import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { above, is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const END = { kind: 'runEnd' }
const QUERIED = { kind: 'received', entity: 'A.client/send1', nth: -1 }
const OVERRUNS = metricIs('repliesLost', '>', 0)
const BUFFERED = { kind: 'accepted', where: { receiver: 'A' } }
const OVERRUN = { kind: 'overrun' }
const COLLECTED = { kind: 'change:value', entity: 'A.client/replies', nth: -1 }

export const lesson: Lesson = {
  runs: [
    run('burst', 'All members reply at once'),
    run('jitter', 'Each waits up to 30 ms', { overrides: { jitter: 'on', replyJitterMs: 30 } }),
  ],
  story: [
    step('problem', 'A multicast synchronises the members', {
      aliases: ['asked', 'together', 'sent'],
      run: 'burst',
      from: { kind: 'sendOpen' },
      at: { ms: 3.95 },
      text: 'Client A multicasts a query to sixteen members, and wants every reply. They all get it at once and do the same work, so sixteen replies head for A together.',
      figure: 'replies',
      show: { cards: false },
      ties: [{ sentence: 'They all', at: { ms: 3.9 } }],
      keywords: { replies: 'REPLY' },
    }),
    step('taken', 'Replies fill the buffers', {
      aliases: ['first', 'buffers'],
      run: 'burst',
      from: { ms: 3.95 },
      at: { ms: 4.2 },
      text: 'The replies (dots) take turns on the Ethernet, at first one every 0.1 to 0.2 ms. Each waits in one of A’s two **receive buffers** until the kernel has copied it out. The kernel manages one every 0.5 ms. After two replies, both buffers are full.',
      figure: 'buffers',
      ties: [
        { sentence: 'Each waits', at: BUFFERED },
        { sentence: 'After two', at: { ms: 4.15 }, highlight: ['A: Buffer contents'] },
      ],
      keywords: { replies: 'REPLY' },
    }),
    step('predict', 'Can A keep up?', {
      at: { ms: 4.2 },
      text: 'Fourteen more replies follow, most of them 0.1 to 0.2 ms apart. The kernel needs 0.5 ms for each.',
      figure: 'buffers',
      keywords: { replies: 'REPLY' },
      ask: 'lost',
    }),
    step('implosion', 'The replies implode', {
      aliases: ['bounced', 'result'],
      run: 'burst',
      from: { ms: 3.95 },
      at: COLLECTED,
      text: 'The Ethernet carries all sixteen replies to A. A’s interface drops {metric:repliesLost} of them. This is **reply implosion**: the bottleneck is the receiver, not the network, and a larger group makes it worse.',
      figure: 'replies',
      show: { cards: false },
      ties: [{ sentence: 'A’s interface', at: { ...OVERRUN, nth: -1 } }],
      keywords: { replies: 'REPLY', drops: 'A: Dropped' },
    }),
    step('end', 'Does a random delay help?', {
      aliases: ['spread'],
      from: { kind: 'sendOpen' },
      at: QUERIED,
      text: 'With **jitter**, each member waits a random time of up to 30 ms before it replies.',
      figure: 'buffers',
      ask: 'jitter',
    }),
  ],
  predictions: [
    {
      id: 'lost',
      run: 'burst',
      question: 'How many of the sixteen replies are lost?',
      metric: 'repliesLostPercent',
      unit: '%',
      choices: [
        answer('None: they arrive one at a time', '=', 0),
        answerBetween('A few, at the start of the burst', 0.001, 35),
        answer('About half of them, or more', '>', 35),
      ],
      because:
        'A reply that finds both buffers full is dropped (ø): an **overrun**. That happens to {metric:repliesLost} replies, and nobody retransmits them.',
      reveal: {
        to: COLLECTED,
        ties: [
          { sentence: 'A reply', at: OVERRUN },
          { sentence: 'That happens', at: { ...OVERRUN, nth: -1 }, highlight: ['A: Dropped'] },
        ],
        keywords: { dropped: 'A: Dropped' },
      },
    },
    {
      id: 'jitter',
      run: 'jitter',
      question: 'A has the same two buffers. How many replies are lost now?',
      metric: 'repliesLostPercent',
      unit: '%',
      choices: [
        answer('Few or none of them', '<=', 20),
        answerBetween('About half, as before', 20.001, 70),
        answer('Nearly all of them', '>', 70),
      ],
      because:
        'Replies now arrive 2 ms apart on average, so a buffer is usually free. The overruns fall from {metric:repliesLost@burst} to {metric:repliesLost@jitter}. The price is a longer wait for the last reply.',
      reveal: {
        to: COLLECTED,
        ties: [
          { sentence: 'Replies now', at: { ...BUFFERED, nth: 2 } },
          { sentence: 'The overruns', at: COLLECTED, highlight: ['A: Dropped'] },
        ],
        keywords: { Replies: 'REPLY' },
      },
    },
  ],
  invariants: ['buffer-bound', 'queries-finish'],
  suggestions: [
    { label: 'Give A sixteen buffers', set: { nicBuffers: 16 } },
    { label: 'Query 32 members', set: { members: 32 } },
    {
      label: 'Slow A to half speed',
      action: 'slow',
      target: 'A',
      amount: 50,
      at: { kind: 'received' },
    },
  ],
  outcomes: [
    outcome('A larger group makes a longer burst', {
      when: [above('members', 16), is('jitter', 'off'), OVERRUNS],
      witness: END,
      text: 'A takes replies no faster, and drops {metric:repliesLost} of the {switch:members}. It collects more only because the burst lasts longer.',
      figures: ['buffers'],
      show: { cards: false },
      highlight: ['Overruns*'],
    }),
    outcome('Replies overrun A’s buffers', {
      when: [OVERRUNS],
      witness: END,
      text: 'Replies arrive faster than A’s kernel frees the buffers, and its interface drops {metric:repliesLost} of the {switch:members}.',
      figures: ['buffers'],
      highlight: ['Overruns*'],
    }),
    outcome('No reply is dropped', {
      when: [metricIs('repliesLost', '=', 0)],
      witness: END,
      text: 'Every reply that reaches A finds a free buffer. The buffers never hold more than {metric:bufferPeak} at a time.',
      figures: ['buffers'],
      highlight: ['Overruns*'],
    }),
  ],
  takeaway: {
    title: 'Spread the replies, or lose them',
    text: 'One multicast can trigger more replies than its sender can absorb. Buffers hold a burst and jitter spreads it, but both must grow with the group.',
    picture: {
      run: 'burst',
      at: END,
      figure: 'buffers',
      show: { cards: false },
      highlight: ['Overruns*'],
      compare: { run: 'jitter', at: END, highlight: ['Overruns*'], place: 'below' },
    },
    today:
      'Data centres know the problem as TCP incast. IGMP and mDNS delay their replies at random.',
    sources:
      'The group Send follows Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory. The time that the kernel needs for a frame is our estimate.',
    omits: 'The model has neither reply suppression nor aggregation trees.',
    next: 'nobody-holds-the-list',
  },
}
