import {
  answer,
  answerBetween,
  atLeast,
  is,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const FIXED = {
  delivery: 'real-time',
  playoutMs: 100,
  lossPercent: 0,
  compressionRatio: 1,
  keyframeEvery: 10,
  compilation: 'off',
  bulk: 0,
  frameKB: 4,
  frames: 30,
}
const due = (a: number) => ({ kind: 'videoDue', where: { frame: a } })
const MISSED = { kind: 'videoDue', where: { outcome: 'missed' } }
const LAST = { kind: 'videoDue', nth: -1 }
const LOSSY = [is('delivery', 'real-time'), atLeast('lossPercent', 2), is('bulk', 0)]
const ONE_LOSS = {
  interventions: [{ time: 0, action: 'lose', target: 'A.camera/frame11/DATA.1' }],
  premise: [{ occurs: { kind: 'lost' } }],
  metric: 'framesSpoiled',
}

export const lesson: Lesson = {
  story: [
    step('problem', 'Continuous media have deadlines', {
      at: { ms: 0 },
      text: 'A sends a video frame, with its speech, every 40 ms. B must play them at the same steady rate, even if other traffic or work makes their delay vary. Such variation is **jitter**.',
      highlight: ['A', 'B'],
    }),
    step('buffer', 'A playout buffer absorbs jitter', {
      at: due(4),
      text: 'Each frame is due {switch:playoutMs} after its capture. Once it has been sent and decoded (blue), it waits in B’s **playout buffer**.\n\nA longer delay hides more jitter, but makes conversation harder.',
      highlight: ['B: Playout buffer', 'buffered'],
    }),
    step('contention', 'Ethernet reserves nothing', {
      at: due(10),
      when: [atLeast('bulk', 1), is('network', 'eth10')],
      text: 'A competes with the bulk senders and backs off after each collision, so its delay varies. Jitter in this run: **{metric:jitterP95Ms}**. Choose FDDI under Parameters to compare.',
      highlight: ['A', 'not ready'],
    }),
    step('reserved', 'The timed token reserves time', {
      at: due(10),
      when: [atLeast('bulk', 1), is('network', 'fddi')],
      text: 'A may send video for 0.5 ms on every visit of the token, however much bulk data is waiting. Jitter in this run: **{metric:jitterP95Ms}**.',
      highlight: ['A', 'not ready'],
    }),
    step('missed', 'Real-time delivery skips a frame', {
      at: MISSED,
      when: LOSSY,
      text: 'A frame that is lost, or not ready when it is due, is **missed**. A never retransmits, and B goes on to the next frame.',
      highlight: ['missed'],
    }),
    step('screen', 'What the viewer sees', {
      at: MISSED,
      when: LOSSY,
      figure: 'screen',
      text: 'The film shows one moving ball. B has nothing new to display, so its picture freezes and falls behind the camera’s. Longest freeze in this run: **{metric:gapMaxMs}**.',
      highlight: ['B'],
    }),
    step('reliable', 'Reliable delivery waits', {
      at: LAST,
      when: [is('delivery', 'reliable')],
      text: 'A resends a lost packet after 200 ms, and later frames wait for it. That helps only if the playout delay is longer.\n\nFrames spoiled in this run: **{metric:framesSpoiled}**.',
      highlight: ['B'],
    }),
    step('ask-reliable', 'Would reliable delivery help?', {
      at: LAST,
      text: 'It retransmits after 200 ms and delivers frames in order.',
      ask: 'reliable',
    }),
    step('ask-key', 'What does compression change?', {
      at: LAST,
      figure: 'screen',
      text: 'A **key frame** stands alone, but a difference frame builds on the frame before.',
      ask: 'key',
    }),
    step('ask-batch', 'Is a perfect network enough?', {
      at: LAST,
      text: 'B needs 10 ms of processor time to decode each frame.',
      highlight: ['not ready'],
      ask: 'batch',
    }),
  ],
  predictions: [
    {
      ...ONE_LOSS,
      id: 'reliable',
      question:
        'One packet of frame #11 is lost. With reliable delivery and a 100 ms playout delay, which frames are missed?',
      overrides: { ...FIXED, delivery: 'reliable' },
      choices: [
        answer('None', '=', 0),
        answer('Only #11', '=', 1),
        answerBetween('#11 and several after it', 2, 30),
      ],
      because:
        'The resent packet comes too late, and the frames behind it wait although they have arrived. This is **head-of-line blocking**.',
      reveal: { from: due(9), to: due(15), highlight: ['resent', 'missed'] },
    },
    {
      ...ONE_LOSS,
      id: 'key',
      question:
        'Every tenth frame is a key frame. Key frame #11 is lost and not resent. How many frames are spoiled?',
      overrides: { ...FIXED, compressionRatio: 10 },
      choices: [answer('One', '=', 1), answer('Ten', '=', 10), answer('All the rest', '=', 20)],
      because:
        'The next nine differences are applied to the wrong picture, leaving a ghost of the ball. Key frame #21 will repair it.',
      reveal: { from: due(9), to: due(17), figure: 'screen', highlight: ['*damaged'] },
    },
    {
      id: 'batch',
      question:
        'On FDDI nothing is lost, but the decoder shares one processor with a compiler, in 200 ms time slices. Are frames missed?',
      overrides: {
        ...FIXED,
        network: 'fddi',
        compilation: 'on',
        processors: 1,
        realTimeClass: 'off',
      },
      premise: [is('lossPercent', 0)],
      metric: 'framesSpoiled',
      choices: [
        answer('No', '=', 0),
        answerBetween('Yes, some', 1, 29),
        answer('Yes, all', '=', 30),
      ],
      because:
        'Frames wait for the compiler’s time slice to end. A **real-time scheduling class**, which preempts it, or a second processor removes the wait.',
      reveal: { to: due(7), highlight: ['missed', 'B: Batch job'] },
    },
  ],
  invariants: ['on-time-or-never', 'real-time-first'],
  suggestions: [
    { label: 'Lose frame #11', action: 'lose', target: 'A.camera/frame11/DATA.1', at: { ms: 430 } },
    { label: 'Start four bulk transfers', set: { bulk: 4 } },
    { label: 'Use reliable delivery', set: { delivery: 'reliable' } },
  ],
  outcomes: [
    outcome('The viewer crashes', {
      when: [{ occurs: { kind: 'crash', entity: 'B' } }],
      text: 'Playout stops, and any buffered frames are lost.',
    }),
    outcome('Playout does not wait', {
      when: [{ occurs: MISSED }],
      text: 'Frames spoiled in this run: {metric:framesSpoiled}. Longest freeze: {metric:gapMaxMs}.',
    }),
  ],
  takeaway: {
    text: 'For live media, late data is lost data. A retransmission helps only within the playout delay, and the processor must meet the deadlines as well as the network.',
    today: 'RTP over UDP and the jitter buffers of video calls; real-time priorities for audio.',
    omits:
      'Clock drift, error correction, fast retransmit and a real codec. Speech travels inside the video frames.',
    next: 'stream-from-disk',
  },
}
