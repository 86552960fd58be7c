import {
  answer,
  answerBetween,
  atLeast,
  atMost,
  is,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const FIXED = {
  scheduler: 'edf',
  streamKbps: 3400,
  blockKB: 64,
  placement: 'scattered',
  bulk: 'off',
  disk: 'media',
  blocks: 8,
  streams: 4,
}
const playing = (a: number) => ({ kind: 'filmPlaying', entity: 'V1.viewer', where: { block: a } })
const buffered = (a: number) => ({ kind: 'filmBuffered', where: { block: a }, nth: -1 })
const END = { kind: 'runEnd' }
const premise = [is('streams', 4), is('streamKbps', 3400)]

export const lesson: Lesson = {
  story: [
    step('problem', 'One disk, many deadlines', {
      at: { ms: 0 },
      figure: 'budget',
      text: 'Each viewer plays a film from F’s disk. The time for which one block plays is the **period**. In every period, the disk must read one block for every viewer.',
      highlight: ['F', 'period'],
    }),
    step('admission', 'Admission control', {
      at: { kind: 'packetIn', entity: '*/ADMIT.*', nth: -1 },
      when: [is('admission', 'on')],
      figure: 'budget',
      text: 'For each stream F reserves the worst case: a full seek, a full rotation and the transfer. The first reservation also covers the network.\n\nF admits a stream only if the reserved time still fits in the period.',
      highlight: ['reserved'],
    }),
    step('refused', 'The newcomer is refused', {
      at: { kind: 'filmClosed', where: { outcome: 'refused' } },
      when: [
        is('admission', 'on'),
        atLeast('streams', 6),
        atLeast('streamKbps', 1500),
        atMost('blockKB', 64),
      ],
      text: 'One more worst-case read would not fit in the period, so F refuses the stream. The viewers that it has admitted lose nothing.',
      figure: 'budget',
      highlight: ['reserved', 'refused'],
    }),
    step('buffers', 'Double buffering', {
      at: buffered(2),
      text: 'While a viewer plays block #1 from one buffer, the disk reads block #2 into the other. The **deadline** of that read is the moment when #1 runs out.',
      highlight: ['V1'],
    }),
    step('edf', 'Earliest deadline first', {
      at: buffered(3),
      when: [is('scheduler', 'edf')],
      text: 'The disk always serves the viewer whose buffer will run out first. With equal periods, that is the order of the requests. It differs from FIFO only in putting work without a deadline last.',
      highlight: ['disk'],
    }),
    step('bulk', 'FIFO ignores deadlines', {
      at: buffered(3),
      when: [is('bulk', 'on'), is('scheduler', 'fifo')],
      text: 'A viewer’s read waits behind up to eight bulk reads, but admission control allowed for only one.\n\nLate blocks in this run: **{metric:glitches}**.',
      highlight: ['bulk'],
    }),
    step('screen', 'What a viewer sees', {
      at: { kind: 'filmPlaying', nth: -1 },
      figure: 'screen',
      text: 'The ball keeps moving as long as each block arrives in time. If one is late, the viewer **starves** and the picture freezes.',
      highlight: ['V1'],
    }),
    step('ask-admitted', 'What if the films need more?', {
      at: END,
      figure: 'budget',
      text: 'A 64 KB block takes at most 63 ms to read.',
      ask: 'admitted',
    }),
    step('ask-overload', 'What if F admits everyone?', {
      at: END,
      text: 'In practice a read takes 48 ms, so three streams of 3.4 Mb/s would just fit.',
      ask: 'overload',
    }),
  ],
  predictions: [
    {
      id: 'admitted',
      question:
        'At 3.4 Mb/s the period is 154 ms. Four viewers ask for a stream. How many are admitted?',
      overrides: { ...FIXED, admission: 'on' },
      premise,
      metric: 'streamsAdmitted',
      choices: [answer('Two', '=', 2), answer('Three', '=', 3), answer('All four', '=', 4)],
      because:
        'Three worst-case reads would take 189 ms. V3 and V4 are refused, so V1 and V2 keep their guarantee.',
      reveal: { to: playing(1), figure: 'budget', highlight: ['reserved', 'V3', 'V4'] },
    },
    {
      id: 'overload',
      question: 'Without admission control, a fourth viewer joins those three. Whose film freezes?',
      overrides: { ...FIXED, admission: 'off' },
      premise,
      metric: 'streamsGlitched',
      choices: [
        answer('Nobody’s', '=', 0),
        answerBetween('Only some viewers’', 1, 3),
        answer('Everyone’s', '=', 4),
      ],
      because:
        'Four reads take longer than a period, and each late read delays the next. The cause is overload, not the scheduler: FIFO makes everyone late too.',
      reveal: { to: { kind: 'filmReadEnded', nth: 26 }, highlight: ['frozen'] },
    },
  ],
  invariants: ['admitted-never-starves', 'reservation-fits'],
  suggestions: [
    { label: 'Six viewers', set: { streams: 6 } },
    { label: 'Bulk reader with FIFO', set: { bulk: 'on', scheduler: 'fifo' } },
    {
      label: 'Lose a packet for V1',
      action: 'lose',
      target: 'V1.viewer/block2/DATA.1',
      at: playing(1),
    },
  ],
  outcomes: [
    outcome('A stream fails', {
      when: [{ occurs: { kind: 'filmClosed', where: { outcome: 'failed' } } }],
      text: 'A viewer asked ten times without getting its data, and reported an error.',
    }),
    outcome('A film freezes', {
      when: [{ occurs: { kind: 'filmStarved' } }],
      text: 'A reservation covers disk time, not failures. Late blocks in this run: {metric:glitches}.',
    }),
    outcome('No viewer starves', {
      when: [{ never: { kind: 'filmStarved' } }],
      text: 'No running viewer had to wait for a block.',
    }),
  ],
  takeaway: {
    text: 'Scheduling decides who goes first; only admission control ensures that there is time for everyone. Its price is capacity left unused for the worst case.',
    today: 'Linux’s SCHED_DEADLINE, reserved IOPS in cloud storage, and load shedding.',
    omits:
      'Variable bit rates, caching, striping and processor time. The disk’s figures are our choice.',
  },
}
