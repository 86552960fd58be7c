import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { atMost, is, type Lesson } from '../../../../document/shorthand.ts'

const CONTENTION = { figures: ['contention'], show: { cards: false } }
const END = { kind: 'runEnd' }
const SHORTEST = { label: 'Use 64-byte frames', set: { frameBytes: 64 } }
const sent = (nth: number) => ({ kind: 'frameDone', where: { outcome: 'sent' }, nth })
const CURVES = {
  run: 'short',
  at: { ms: 10 },
  figures: ['plot:stations'],
  show: { cards: false },
}

export const lesson: Lesson = {
  runs: [
    run('short', '128-byte frames', { overrides: { stations: 4, runMs: 20, frameBytes: 128 } }),
    run('crowd', '24 stations', { overrides: { runMs: 100 } }),
    run('two', 'Two stations', {
      seed: 2,
      overrides: { stations: 2, turnaroundMicros: 0, frameBytes: 512, runMs: 1500 },
    }),
  ],
  story: [
    step('all-at-once', 'Stations contend for the cable', {
      aliases: ['all-ask', 'by-chance', 'first-collision'],
      run: 'short',
      at: sent(3),
      text: 'Four stations all have frames to send: the network is **saturated**. They start together, collide, and each waits a random number of slots: its **backoff**.\n\nOnce one station starts alone, the others defer until its frame ends. The sender then takes {switch:turnaroundMicros} to prepare its next frame.',
      ...CONTENTION,
      highlight: ['frame'],
      suggestions: [SHORTEST, { label: 'Crash S1 now', action: 'crash', target: 'S1' }],
    }),
    step('range', 'Backoff adapts to the load', {
      run: 'crowd',
      at: { kind: 'backoffOpen', where: { window: 16 } },
      text: 'With 24 stations there are many more collisions. Each one doubles the range from which a station draws its backoff.\n\nThe retries spread out, although no station knows how many others there are.',
      figures: ['backoff'],
      show: { cards: false },
    }),
    step('first-frame', 'Does Ethernet collapse?', {
      at: { ms: 0.6 },
      text: 'One station has the cable, and the other 23 will contend for it again. A collision is over within about 15 µs, and a 1,518-byte frame takes 1,200 µs.',
      figures: ['topology'],
      highlight: ['sending'],
      ask: 'useful',
    }),
    step('plateau', 'Frame size matters most', {
      aliases: ['offered'],
      ...CURVES,
      text: 'Every frame pays for its header and for the contention before it. Long frames spread that cost over more data.\n\nMore stations lower the goodput only slowly. With the shortest frames, about half of the capacity is overhead.',
    }),
    step('fair', 'Is the cable shared fairly?', {
      at: { kind: 'collision', entity: 'S2/frame2/try1' },
      text: 'Now only two stations compete. A success resets the winner’s backoff range, while the loser’s keeps growing.',
      figures: ['contention'],
      highlight: ['*: Attempt', 'collision'],
      ask: 'capture',
    }),
  ],
  predictions: [
    {
      id: 'useful',
      question: 'All 24 stations send such frames nonstop. How much of the 10 Mb/s carries data?',
      run: 'crowd',
      reveal: {
        to: { ms: 80 },
        figures: ['goodput'],
        show: { cards: false },
        highlight: ['goodput'],
        invariants: ['channel-progress'],
      },
      metric: 'goodputMbps',
      unit: 'Mb/s',
      choices: [
        answer('Less than 2 Mb/s', '<', 2),
        answerBetween('Between 2 and 7 Mb/s', 2, 7),
        answer('More than 7 Mb/s', '>', 7),
      ],
      because:
        'The **goodput** is {metric:goodputMbps}, because a collision wastes only the start of a frame. The often quoted limit of 37% applies to slotted ALOHA, where it wastes a whole frame.',
    },
    {
      id: 'capture',
      question:
        'S1 is colliding for the third time in a row, and the previous winner S2 for the first time. Who usually sends next?',
      run: 'two',
      reveal: { to: { ms: 1000 }, figures: ['shares'], show: { cards: false } },
      metric: 'captureAfterThreeRatio',
      choices: [
        answer('The previous winner', '>', 0.6),
        answer('The one that has waited', '<', 0.4),
        answerBetween('Either, about equally', 0.4, 0.6),
      ],
      because:
        'The winner draws from 2 slots and the loser from 8, so the winner tends to win again. This is the **capture effect**: one station sends hundreds of frames in a row while the other sends none. The roles can change when the loser gives up its frame and starts afresh.',
    },
  ],
  invariants: ['channel-progress', 'no-intact-overlap'],
  suggestions: [SHORTEST],
  outcomes: [
    outcome('Short frames waste capacity', {
      when: [atMost('frameBytes', 64), is('longFrames', 0), is('arrivals', 'endless')],
      witness: END,
      figures: ['goodput'],
      show: { cards: false },
      text: 'Every short frame pays for a preamble, a gap and the contention before it. The goodput is only **{metric:goodputMbps}**.',
    }),
  ],
  takeaway: {
    title: 'Ethernet does not collapse',
    picture: 'plateau',
    sources:
      'The model is compared with the analysis of Metcalfe and Boggs (1976) and the measurements of Shoch and Hupp (1980) and of Boggs, Mogul and Kent (1988). The hosts’ turnaround of 200 µs is fitted to the last of these.',
    text: 'With long frames, a saturated Ethernet stays close to its capacity. What suffers is **fairness** and delay: backoff favours the station that sent last.',
    today:
      'Switches replaced contention with queues. Wi-Fi still shares a channel, and aggregates frames to spread the cost of acquiring it.',
    omits: 'The model has no bursty traffic, and no higher protocols that slow down after a loss.',
    next: 'lost-reply',
  },
}
