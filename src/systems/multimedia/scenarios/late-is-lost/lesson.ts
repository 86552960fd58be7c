import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const CLEAN = { lossPercent: 0, frames: 30 }
const BUSY = { ...CLEAN, compilation: 'on' }
const show = { cards: false }
const packet = (frame: number) => `A.camera/frame${frame}/DATA.1`
const lose = (frame: number) => [{ time: 0, action: 'lose' as const, target: packet(frame) }]
const delay = (frame: number, ms: number) => ({
  time: 0,
  action: 'delay' as const,
  target: packet(frame),
  amount: ms * 1000,
})
const JITTER = [delay(1, 15), delay(2, 70), delay(3, 30), delay(4, 10), delay(5, 75), delay(6, 30)]
const due = (frame: number) => ({ kind: 'videoDue', where: { frame } })
const SIX_PLAYED = { ms: 379 }
const EIGHT_PLAYED = { ms: 459 }
const filmAt = (first: number, last: number) => ({
  from: due(first),
  figures: ['frames'],
  compare: {
    run: 'compressed',
    from: due(first),
    at: due(last),
    figures: ['screen'],
    place: 'below' as const,
  },
})
const LONGER = { label: 'Wait 300 ms before playing', set: { playoutMs: 300 } }
const MISSED = { kind: 'videoDue', where: { outcome: 'missed' } }
const CHART = { figures: ['playout'] }

export const lesson: Lesson = {
  runs: [
    run('short', 'Short playout delay', {
      overrides: { ...CLEAN, playoutMs: 60 },
      interventions: JITTER,
    }),
    run('long', 'Longer playout delay', { overrides: CLEAN, interventions: JITTER }),
    run('skip', 'Real-time delivery', { overrides: CLEAN, interventions: lose(4) }),
    run('reliable', 'Reliable delivery', {
      overrides: { ...CLEAN, delivery: 'reliable' },
      interventions: lose(4),
    }),
    run('compressed', 'Compressed video', {
      overrides: { ...CLEAN, compressionRatio: 10, network: 'fddi' },
      interventions: lose(11),
    }),
    run('batch', 'Equal priorities', { overrides: { ...BUSY, realTimeClass: 'off' } }),
    run('priority', 'Real-time priority', { overrides: BUSY }),
  ],
  story: [
    step('problem', 'A late frame is a lost frame', {
      aliases: ['contention'],
      run: 'short',
      from: { ms: 40 },
      at: { ms: 339 },
      show,
      text: 'A camera sends a video frame every 40 ms. The viewer decodes it once the decoder is free, and keeps it buffered until it is due. But the time in transit varies: this is **jitter**. Frame #2 needs 71 ms, so it is missed. So is #5.',
      note: 'A frame needs 10 ms of decoding (the unshaded bar) after it has arrived. The decoder works even on a frame that has been missed, so #3 has to wait (dashed) until #2 is decoded.',
      suggestions: [{ label: 'Wait only 30 ms before playing', set: { playoutMs: 30 } }],
      ties: [
        { sentence: 'But the', at: due(2) },
        { sentence: 'So is', at: due(5) },
      ],
      keywords: { buffered: 'buffered', 'in transit': 'in transit', missed: 'missed' },
    }),
    step('buffer', 'A playout buffer absorbs jitter', {
      aliases: ['reserved'],
      run: 'long',
      from: { ms: 80 },
      at: SIX_PLAYED,
      show,
      assumes: [atLeast('playoutMs', 100)],
      text: 'The times in transit are the same, but the **playout delay** is now 100 ms. Frame #2 is in time, and early frames wait longer in the **playout buffer**. All six play at a steady rate. A longer delay hides more jitter, but makes conversation harder.',
      note: 'Each frame is due at its capture time plus the playout delay. It plays if it has arrived and been decoded by then, so the delay must cover the slowest frames, not the average one. A stored film can afford seconds. In a conversation, the delay is added to every remark and again to every answer, so it is better to miss an occasional frame.',
      suggestions: [{ label: 'Crash the camera', action: 'crash', target: 'A' }],
      ties: [
        { sentence: 'Frame #2', at: due(2) },
        { sentence: 'All six', at: due(6), highlight: ['frame #2: played', 'frame #5: played'] },
      ],
      keywords: { 'in transit': 'in transit', 'playout buffer': 'buffered' },
    }),
    step('missed', 'Real-time delivery skips a frame', {
      aliases: ['screen'],
      run: 'skip',
      from: { ms: 150 },
      at: SIX_PLAYED,
      show,
      text: 'With **real-time delivery**, the camera never retransmits. Now the network is fast, but a packet of frame #4 is lost. That frame is missed, and the picture freezes for 40 ms. The viewer goes on with #5.',
      highlight: ['missed'],
      invariants: ['on-time-or-never'],
      ties: [
        { sentence: 'Now the', at: { kind: 'lost' } },
        { sentence: 'That frame', at: due(4) },
        { sentence: 'The viewer', at: due(5) },
      ],
      keywords: { lost: 'lost', missed: 'missed' },
    }),
    step('ask-reliable', 'Would reliable delivery help?', {
      from: { ms: 150 },
      at: { ms: 199 },
      show,
      text: '**Reliable delivery** keeps frames in order, and here resends a lost packet after 200 ms. The playout delay is still 100 ms.',
      note: 'Delivery in order means that nothing is handed over until everything before it has arrived. One loss thus delays frames that came through unharmed. A retransmission can help only if noticing the loss and resending the packet both fit into the playout delay. Real TCP often notices a loss sooner than this model, from the acknowledgements of later packets, but it still needs at least a round trip.',
      highlight: ['lost'],
      ask: 'reliable',
      suggestions: [LONGER],
      keywords: { lost: 'lost' },
    }),
    step('ask-key', 'What does compression change?', {
      at: due(10),
      ...filmAt(1, 10),
      show,
      text: 'Now we send a compressed video of a ball, over a faster network. Every tenth frame is a **key frame**, a whole picture. The others hold only the difference from the frame before.',
      note: 'Successive frames are much alike, so a difference is far smaller than a picture. But compression removes the redundancy that made a loss harmless. The interval between key frames is a compromise: a long one saves bandwidth, and a short one ends the damage sooner.',
      ask: 'key',
      suggestions: [{ label: 'Send only key frames', set: { keyframeEvery: 1 } }],
    }),
    step('batch', 'The processor must meet deadlines too', {
      aliases: ['ask-batch'],
      run: 'batch',
      from: { ms: 40 },
      at: SIX_PLAYED,
      show,
      text: 'The video is uncompressed again, and arrives promptly. But the decoder shares its processor with a compiler. The compiler runs until its time slice ends. Only then can the decoder start, so three of these frames are missed.',
      note: 'The decoder starts with the oldest frame, even though it has been missed. The compiler’s later time slices cost further frames.',
      suggestions: [{ label: 'Add a second processor', set: { processors: 2 } }],
      ties: [
        { sentence: 'The compiler', at: due(1) },
        { sentence: 'Only then', at: due(4) },
      ],
      keywords: { compiler: 'runs', missed: 'missed' },
    }),
    step.withoutButtons('priority', 'Real-time work goes first', {
      run: 'priority',
      from: { ms: 40 },
      at: SIX_PLAYED,
      show,
      assumes: [
        is('realTimeClass', 'on'),
        is('compilation', 'on'),
        is('processors', 1),
        atLeast('playoutMs', 100),
        is('lossPercent', 0),
      ],
      text: 'With **real-time priority**, the decoder preempts the compiler whenever a frame arrives. Every frame is decoded and buffered in time, and the compiler runs in between.',
      note: 'Time sharing gives each program a fair share over time, but promises nothing about when. The decoder needs only a quarter of the processor’s time, but needs it before a deadline. Giving it priority costs the compiler little, because the decoder does about the same work either way. A real-time thread that never blocked would starve all others, so systems restrict who may use this priority.',
      ties: [{ sentence: 'Every frame', at: due(2) }],
      keywords: { compiler: 'runs', buffered: 'buffered' },
    }),
  ],
  predictions: [
    {
      id: 'reliable',
      run: 'reliable',
      question: 'The same packet of frame #4 is lost. Which frames are missed?',
      metric: 'framesSpoiled',
      choices: [
        answer(
          'No frame at all',
          '=',
          0,
          'Every packet does arrive in the end, but a resend after 200 ms cannot meet a deadline of 100 ms.',
        ),
        answer(
          'Only frame #4',
          '=',
          1,
          'The later frames reach the viewer’s machine in time, but delivery in order may not hand them over before #4.',
        ),
        answerBetween('#4 and the next few', 2, 30),
      ],
      because:
        'The frames behind #4 arrive, but are held back: **head-of-line blocking**. The packet is resent too late for #4 to #6, and #7 waits too long (dashed) while they are decoded. Playing resumes with #8.',
      reveal: {
        to: EIGHT_PLAYED,
        highlight: ['resent'],
        ties: [
          { sentence: 'The frames', at: due(4) },
          { sentence: 'The packet', at: { kind: 'videoResent' } },
          { sentence: 'Playing', at: due(8) },
        ],
        keywords: { 'held back': 'held back', resent: 'resent' },
      },
    },
    {
      id: 'key',
      run: 'compressed',
      question: 'Key frame #11 is lost and not resent. How many frames are spoiled?',
      metric: 'framesSpoiled',
      choices: [
        answer('Ten frames', '=', 10),
        answer(
          'One frame',
          '=',
          1,
          'The following frames arrive, but each describes only a change to a picture that the viewer does not have.',
        ),
        answer(
          'All later frames',
          '=',
          20,
          'The next key frame is a whole picture, and depends on nothing before it.',
        ),
      ],
      because:
        'The next nine differences are applied to the wrong picture, leaving a ghost of the ball. Key frame #21 will repair it.',
      reveal: {
        ...filmAt(10, 20),
        to: due(20),
        ties: [
          { sentence: 'The next', at: due(12) },
          { sentence: 'Key frame', at: due(20), highlight: ['key 21'] },
        ],
      },
    },
  ],
  invariants: ['on-time-or-never', 'real-time-first'],
  suggestions: [LONGER],
  outcomes: [
    ...['crash', 'isolated'].map((kind) =>
      outcome('The buffer runs dry', {
        when: [{ never: { kind: 'crash', entity: 'B' } }, metricIs('gapMaxMs', '>', 160)],
        witness: { ...MISSED, nth: 4, after: { kind } },
        ...CHART,
        text: 'No new frame arrives, so the picture freezes once the buffered frames are used up.',
      }),
    ),
    outcome('A lost frame spoils no other', {
      when: [
        is('keyframeEvery', 1),
        atLeast('compressionRatio', 2),
        metricIs('framesSpoiled', '=', 1),
      ],
      witness: due(20),
      figures: ['frames', 'screen'],
      show,
      text: 'Every frame is a whole picture, so the next one repairs the screen. The price is that differences no longer save any bandwidth.',
    }),
    outcome('Every frame plays', {
      when: [metricIs('framesSpoiled', '=', 0)],
      witness: due(6),
      ...CHART,
      text: 'Every frame arrives and is decoded within the playout delay of {switch:playoutMs}.',
    }),
    outcome('A longer delay does not bring back a lost frame', {
      when: [
        atLeast('playoutMs', 200),
        metricIs('framesSpoiled', '=', 1),
        { occurs: { kind: 'lost' } },
        { never: { kind: 'videoResent' } },
      ],
      witness: MISSED,
      ...CHART,
      text: 'The lost packet is never resent, so its frame is missed however long the viewer waits.',
    }),
    outcome('A frame that is not ready is skipped', {
      witness: { ...MISSED, nth: -1 },
      ...CHART,
      text: 'Playout waits {switch:playoutMs} for a frame, and no longer. That spoils {metric:framesSpoiled} of the frames.',
    }),
  ],
  notes,
  takeaway: {
    title: 'For live media, late data is lost data',
    text: 'A playout buffer trades delay for steadiness. A retransmission that comes after the playout delay cannot save its frame. Skipping that frame does less harm than waiting, unless later frames depend on it.',
    picture: {
      run: 'skip',
      at: EIGHT_PLAYED,
      show,
      compare: {
        run: 'reliable',
        at: EIGHT_PLAYED,
        place: 'below',
        highlight: ['resent'],
      },
    },
    slider: {
      question: 'How long must the playout delay be for no frame to be late?',
      switch: 'playoutMs',
      step: 'problem',
    },
    today:
      'WebRTC, which carries video calls in browsers, also has a playout buffer, and skips what arrives too late.',
    sources:
      'Mullender (1988) calls for system support for real-time voice and video. The protocols follow the usual textbook account, from memory. Frame sizes, the decoding time and the delays of the first two steps are illustrative.',
    omits:
      'The model omits clock drift, error correction, fast retransmit and a real codec. Speech travels inside the video frames.',
  },
}
