import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { atLeast, is, type Lesson, metricIs } from '../../../../document/shorthand.ts'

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
      at: { ms: 339 },
      show,
      text: 'A camera sends a video frame every 40 ms, and the viewer must play each one 60 ms after its capture.\n\nThe time in transit varies: this is **jitter**. Frames #2 and #5 are still in transit when they are due, so they are missed.',
      highlight: ['missed'],
      suggestions: [{ label: 'Wait only 30 ms before playing', set: { playoutMs: 30 } }],
    }),
    step('buffer', 'A playout buffer absorbs jitter', {
      aliases: ['reserved'],
      run: 'long',
      at: SIX_PLAYED,
      show,
      text: 'The transit times are the same, but the **playout delay** is now 100 ms. Early frames wait longer in the **playout buffer**, and all play at a steady rate.\n\nA longer delay hides more jitter, but makes conversation harder.',
      highlight: ['frame #2: played', 'frame #5: played'],
      suggestions: [{ label: 'Crash the camera', action: 'crash', target: 'A' }],
    }),
    step('missed', 'Real-time delivery skips a frame', {
      aliases: ['screen'],
      run: 'skip',
      at: SIX_PLAYED,
      show,
      text: 'The network loses a packet of frame #4. With **real-time delivery** the camera never retransmits.\n\nThe picture freezes for 40 ms, and the viewer goes on to frame #5.',
      highlight: ['missed'],
      invariants: ['on-time-or-never'],
    }),
    step('ask-reliable', 'Would reliable delivery help?', {
      at: { ms: 199 },
      show,
      text: '**Reliable delivery**, as in TCP, resends a lost packet after 200 ms and delivers frames in order.',
      highlight: ['lost'],
      ask: 'reliable',
      suggestions: [LONGER],
    }),
    step('ask-key', 'What does compression change?', {
      at: due(10),
      figures: ['frames', 'screen'],
      show,
      text: 'Every tenth frame is a **key frame**, a whole picture; the others hold only the difference from the frame before.',
      ask: 'key',
      suggestions: [{ label: 'Send only key frames', set: { keyframeEvery: 1 } }],
    }),
    step('batch', 'The processor must meet deadlines too', {
      aliases: ['ask-batch'],
      run: 'batch',
      at: SIX_PLAYED,
      show,
      compare: { run: 'priority', at: SIX_PLAYED, place: 'below' },
      text: 'Every frame arrives promptly, but the decoder shares its processor with a compiler and waits for the end of a 200 ms time slice.\n\nWith **real-time priority** the decoder preempts the compiler, and every frame plays.',
      highlight: ['missed'],
      suggestions: [{ label: 'Add a second processor', set: { processors: 2 } }],
    }),
  ],
  predictions: [
    {
      id: 'reliable',
      run: 'reliable',
      question: 'The same packet of frame #4 is lost. Which frames are missed?',
      metric: 'framesSpoiled',
      choices: [
        answer('No frame at all', '=', 0),
        answer('Only frame #4', '=', 1),
        answerBetween('#4 and later frames', 2, 30),
      ],
      because:
        'The resent packet comes too late for #4. The frames behind it have arrived, but are held back: **head-of-line blocking**. They are then decoded one by one, and #7 misses its turn while it waits for the decoder (dashed).',
      reveal: { to: EIGHT_PLAYED, highlight: ['resent'] },
    },
    {
      id: 'key',
      run: 'compressed',
      question: 'Key frame #11 is lost and not resent. How many frames are spoiled?',
      metric: 'framesSpoiled',
      choices: [
        answer('Ten frames', '=', 10),
        answer('One frame', '=', 1),
        answer('All later frames', '=', 20),
      ],
      because:
        'The next nine differences are applied to the wrong picture, leaving a ghost of the ball. Key frame #21 will repair it.',
      reveal: { to: due(20) },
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
  takeaway: {
    title: 'For live media, late data is lost data',
    text: 'A playout buffer trades delay for steadiness. A retransmission helps only within the playout delay; beyond it, skipping one frame does less harm than waiting for it.',
    picture: {
      run: 'skip',
      at: EIGHT_PLAYED,
      show,
      highlight: ['missed'],
      compare: { run: 'reliable', at: EIGHT_PLAYED, place: 'below', highlight: ['missed'] },
    },
    today:
      'Video calls use RTP over UDP with a jitter buffer, and audio threads run at real-time priority.',
    sources:
      'Mullender (1988) calls for system support for real-time voice and video. The protocols follow the usual textbook account, from memory. Frame sizes, the decoding time and the delays of the first two steps are illustrative.',
    omits:
      'The model omits clock drift, error correction, fast retransmit and a real codec. Speech travels inside the video frames.',
    next: 'stream-from-disk',
  },
}
