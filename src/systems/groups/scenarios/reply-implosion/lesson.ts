import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  above,
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const END = { kind: 'runEnd' }
const QUERIED = { kind: 'received', entity: 'A.client/send1', nth: -1 }
const OVERRUNS = metricIs('repliesLost', '>', 0)
const BUFFERED = { kind: 'accepted', where: { receiver: 'A' } }
const OVERRUN = { kind: 'overrun' }
const COLLECTED = { kind: 'change:value', entity: 'A.client/replies', nth: -1 }

export const lesson: Lesson = {
  runs: [
    run('burst', 'All members reply at once'),
    run('short-jitter', 'Each waits up to 3 ms', { overrides: { jitter: 'on', replyJitterMs: 3 } }),
    run('jitter', 'Each waits up to 30 ms', { overrides: { jitter: 'on', replyJitterMs: 30 } }),
  ],
  story: [
    step('problem', 'All members reply at once', {
      aliases: ['asked', 'together', 'sent'],
      run: 'burst',
      from: { kind: 'sendOpen' },
      at: { ms: 3.95 },
      assumes: [is('jitter', 'off')],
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
      assumes: [is('jitter', 'off')],
      text: 'The replies, drawn as dots, take turns on the Ethernet, at first one every 0.1 to 0.2 ms. Each waits in one of A’s two **receive buffers** until the kernel has copied it out. The kernel manages one every 0.5 ms. After two replies, both buffers are full.',
      note: 'A shared Ethernet has no flow control: a sender waits until the cable is free, but not until the receiver is ready. A frame has to be stored as it arrives, so the interface needs a free buffer at that moment.\n\nA client of a single server does not meet this problem with short replies, because it has only one reply outstanding.',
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
    step('implosion', 'The receiver is the bottleneck', {
      aliases: ['bounced', 'result'],
      run: 'burst',
      from: { ms: 3.95 },
      at: COLLECTED,
      assumes: [is('jitter', 'off'), atLeast('members', 16)],
      slider: { switch: 'nicBuffers', metric: 'repliesLost', max: 16 },
      text: 'The Ethernet carries all sixteen replies to A. A’s interface drops {metric:repliesLost} of them. This is **reply implosion**: the bottleneck is the receiver, not the network, and a larger group loses more replies.',
      note: 'A can save only as many replies as its buffers hold, plus those that it copies out while the burst lasts. Most of this burst arrives within about 2 ms. In that time A copies out about four replies, and two more fit into its buffers.\n\nThe members cannot notice the loss, because their frames were transmitted without error. A’s kernel does not ask again, because the first reply has completed its Send.',
      figure: 'replies',
      show: { cards: false },
      ties: [{ sentence: 'A’s interface', at: { ...OVERRUN, nth: -1 } }],
      keywords: { replies: 'REPLY', drops: 'A: Dropped' },
    }),
    step('short-delay', 'Does a random delay help?', {
      from: { kind: 'sendOpen' },
      at: QUERIED,
      text: 'With **jitter**, each member waits a random time before it replies, here up to 3 ms. A still has two buffers, and needs 0.5 ms for each reply.',
      figure: 'buffers',
      ask: 'short-jitter',
    }),
    step('end', 'What does a longer delay cost?', {
      aliases: ['spread'],
      from: { kind: 'sendOpen' },
      at: QUERIED,
      text: 'Now each of the sixteen members waits a random time of up to 30 ms.',
      note: 'A needs 16 × 0.5 = 8 ms to copy out sixteen replies, and its two buffers can hold only two of them meanwhile. So the jitter must spread them over nearly that time. In general, each member beyond the number of buffers adds the time for one reply.\n\nRandom times are not evenly spaced, so the range should be several times as long. Even then, three replies may happen to arrive together, and one of them is lost.',
      // The time axis of the buffers' figure would give the answer away.
      figures: ['topology'],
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
        answer(
          'Three at most',
          '<',
          20,
          'The cable keeps frames from overlapping, but it does not make them wait until A has a free buffer.',
        ),
        answerBetween('About half of them', 20, 75),
        answer(
          'All the remaining fourteen',
          '>',
          75,
          'The buffers do not stay full: the kernel frees one every 0.5 ms, and the next reply takes it.',
        ),
      ],
      because:
        'A reply that finds both buffers full is dropped. This is an **overrun**. It happens to {metric:repliesLost} replies, and nobody retransmits them.',
      reveal: {
        to: COLLECTED,
        ties: [
          { sentence: 'A reply', at: OVERRUN },
          { sentence: 'It happens', at: { ...OVERRUN, nth: -1 }, highlight: ['A: Dropped'] },
        ],
        keywords: { dropped: 'A: Dropped' },
      },
    },
    {
      id: 'short-jitter',
      run: 'short-jitter',
      question: 'How many of the sixteen replies are lost now?',
      metric: 'repliesLostPercent',
      unit: '%',
      choices: [
        answer(
          'Two at most',
          '<=',
          13,
          'Different sending times are not enough: the gaps must also be as long as A needs for a reply.',
        ),
        answerBetween(
          'About a quarter of them',
          13.001,
          40,
          'In 3 ms A can copy out only six replies, and its buffers hold two more.',
        ),
        answer('About half of them', '>', 40),
      ],
      because:
        'Sixteen replies in 3 ms are still about 0.2 ms apart, which is too fast for A. It drops {metric:repliesLost} of them.',
      reveal: {
        to: COLLECTED,
        ties: [{ sentence: 'It drops', at: { ...OVERRUN, nth: -1 }, highlight: ['A: Dropped'] }],
        keywords: { replies: 'REPLY' },
      },
    },
    {
      id: 'jitter',
      run: 'jitter',
      question: 'When does A have the last reply?',
      metric: 'allRepliesMs',
      unit: 'ms',
      choices: [
        answer(
          'After about 8 ms',
          '<',
          11,
          'Copying all sixteen replies would take only 8 ms, but A now spends most of its time waiting for them.',
        ),
        answerBetween(
          'After about 15 ms',
          11,
          24,
          'That would fit the average delay of 15 ms, but A must wait for the longest of sixteen delays.',
        ),
        answer('After about 30 ms', '>', 24),
      ],
      because:
        'Replies now arrive 2 ms apart on average, so a buffer is usually free. The overruns fall from {metric:repliesLost@burst} to {metric:repliesLost@jitter}, but A has the last reply only after {metric:allRepliesMs@jitter}.',
      reveal: {
        to: COLLECTED,
        figures: ['buffers'],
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
  notes,
  takeaway: {
    title: 'Spread the replies, or lose them',
    text: 'One multicast can trigger more replies than its sender can absorb. Buffers hold a burst, and jitter spreads it. A larger group needs more buffers or a longer jitter.',
    picture: {
      run: 'burst',
      at: END,
      figure: 'occupancy',
      show: { cards: false },
      highlight: ['Overruns*'],
      compare: { run: 'jitter', at: END, highlight: ['Overruns*'], place: 'below' },
    },
    slider: {
      question: 'How many buffers does A need to lose no reply?',
      switch: 'nicBuffers',
      step: 'implosion',
    },
    today:
      'In multicast DNS, machines also wait for a random time before they answer a query that many of them may answer.',
    sources:
      'The group Send follows Cheriton and Zwaenepoel, “Distributed Process Groups in the V Kernel” (1985), from memory. The time that the kernel needs for a frame is our estimate.',
    omits: 'The model has neither reply suppression nor aggregation trees.',
  },
}
