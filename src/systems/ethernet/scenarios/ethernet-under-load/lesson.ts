import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { atMost, is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const CONTENTION = { figures: ['channel'], show: { lanes: ['S1', 'S2', 'S3', 'S4'] } }
const END = { kind: 'runEnd' }
const SHORTEST = { label: 'Use 64-byte frames', set: { frameBytes: 64 } }
const sent = (nth: number) => ({ kind: 'frameDone', where: { outcome: 'sent' }, nth })
const CURVES = {
  run: 'short',
  at: { ms: 10 },
  figures: ['plot:stations'],
  show: { cards: false },
}
const START = { ms: 0 }
const backsOff = (window: number) => ({ kind: 'backoffOpen', where: { window } })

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
      at: { ms: 0.41 },
      text: 'Four stations send as fast as they can: the network is **saturated**.\n\nThey collide, and each waits a random number of slots, possibly none: its **backoff**.\n\nThis contention ends when one starts alone. The others defer to its frame. The sender then pauses for {switch:turnaroundMicros} while it prepares the next.',
      ...CONTENTION,
      suggestions: [SHORTEST, { label: 'Crash S1 now', action: 'crash', target: 'S1' }],
      ties: [
        { sentence: 'They collide', at: backsOff(2) },
        { sentence: 'This contention', at: sent(1) },
      ],
      keywords: { collide: 'collision', backoff: '* slot*', contention: 'contention' },
    }),
    step('range', 'Backoff adapts to the load', {
      run: 'crowd',
      at: { ms: 0.41 },
      slider: { switch: 'stations', metric: 'collisions', max: 32 },
      text: 'With 24 stations and long frames, there are many more collisions.\n\nEach one doubles the **range** from which a station draws its backoff: 0–1 slots, then 0–3, and so on up to 0–1,023.\n\nThe retries spread out until one station starts alone, although none knows how many others there are.',
      note: 'Suppose that N stations each try in a given slot with probability p. A slot is useful if exactly one tries, and that is most likely when p = 1 / N. The range should therefore be about as large as the number of contenders. Doubling gets there quickly: after five collisions it has 32 slots. A large fixed range would suit a crowd, but would waste time when only two stations collide.',
      ...CONTENTION,
      from: START,
      ties: [
        { sentence: 'Each one', at: backsOff(4), highlight: ['Range'] },
        { sentence: 'The retries', at: { ms: 0.12 }, highlight: ['Range'] },
      ],
      keywords: { collisions: 'collision', range: 'Range' },
    }),
    step('first-frame', 'Does Ethernet collapse?', {
      at: { ms: 0.41 },
      text: 'All 24 stations keep trying to send long frames, which take 1,200 µs each. They may collide again after every frame.',
      note: 'Once a frame has reached every station without a collision, all the others defer, and the rest of it is safe. Time is lost only in the contention before it. If a frame takes time F and that contention takes C on average, frames fill F / (F + C) of the time. Even two whole slots of contention, about 100 µs, would leave 92% for frames of 1,200 µs.',
      ...CONTENTION,
      ask: 'useful',
    }),
    step('plateau', 'Frame size matters most', {
      aliases: ['offered'],
      ...CURVES,
      text: 'Every frame pays for its header and for the contention before it. Long frames spread that cost over more data.\n\nMore stations lower the goodput only slowly. With the shortest frames, about half of the capacity is overhead.',
      note: 'A frame of 64 bytes carries only 46 bytes of data, because its header and checksum take 18. The preamble and the gap before the next frame take as long as another 20 bytes. So even without any collision, the goodput could not exceed 46 / 84 of 10 Mb/s, which is 5.5 Mb/s. For the longest frames, the same limit is 1,500 / 1,538, or 9.75 Mb/s.',
    }),
    step('fair', 'Is the cable shared fairly?', {
      at: { kind: 'collision', entity: 'S2/frame2/try1' },
      text: 'Only two stations compete, with no pause between their 512-byte frames. S2 wins the first contention, and its success resets its range. Then they collide again.',
      note: 'Backoff counts the collisions of one frame, so the station that has waited longest has the widest range. If S2 draws from 0–1 and S1 from 0–7, there are 16 equally likely pairs. S2’s number is lower in 13 of them, two are ties, and S1 wins only one.\n\nA pause between a station’s frames weakens the effect, because it gives a waiting station a chance to find the cable idle.',
      figures: ['channel'],
      ask: 'capture',
      from: START,
    }),
    step('captured', 'One station can starve the other', {
      run: 'two',
      from: sent(6),
      at: { ms: 1000 },
      figures: ['shares'],
      show: { cards: false },
      text: 'For about 200 ms at a time, one station sends hundreds of frames in a row while the other sends none.\n\nThe roles can change when the loser gives up its frame after 16 attempts, and starts afresh. The dashed lines show who gives up, and when.',
      ties: [{ sentence: 'The roles', at: { kind: 'frameDone', where: { outcome: 'abandoned' } } }],
    }),
  ],
  predictions: [
    {
      id: 'useful',
      question: 'How much of the 10 Mb/s carries data?',
      run: 'crowd',
      reveal: {
        to: { ms: 5.1 },
        highlight: ['Cable'],
        ties: [
          { sentence: 'Frames fill', at: sent(2) },
          { sentence: 'In the long', at: sent(3) },
        ],
        keywords: { collision: 'collision' },
      },
      metric: 'goodputMbps',
      unit: 'Mb/s',
      choices: [
        answer(
          'Less than 4 Mb/s',
          '<',
          4,
          'Many collisions need not waste much time, because the senders stop as soon as they detect one.',
        ),
        answerBetween(
          'Between 4 and 8 Mb/s',
          4,
          8,
          'That would need the contention before a frame to last for hundreds of microseconds on average.',
        ),
        answer('More than 8 Mb/s', '>', 8),
      ],
      because:
        'Frames fill nearly all of the cable’s time, because a collision wastes only the start of a frame.\n\nIn the long run, backoff leaves only about three stations to contend for each frame. The useful data rate, or **goodput**, is {metric:goodputMbps}.',
    },
    {
      id: 'capture',
      question: 'Who usually sends next?',
      run: 'two',
      reveal: {
        to: { ms: 2.8 },
        ties: [
          { sentence: 'S2 draws', at: backsOff(8), highlight: ['S1: Range'] },
          { sentence: 'Each further', at: backsOff(32), highlight: ['S1: Range'] },
        ],
        keywords: { range: 'Range' },
      },
      metric: 'captureAfterThreeRatio',
      choices: [
        answer('The previous winner', '>', 0.6),
        answer(
          'The one that has waited',
          '<',
          0.4,
          'Ethernet keeps no queue of waiting stations, and each collision makes the loser likely to wait longer.',
        ),
        answerBetween(
          'Either, about equally',
          0.4,
          0.6,
          'Both draw at random, but from different ranges, because only the winner’s range has been reset.',
        ),
      ],
      because:
        'S2 draws from only 0–1 slots, so it tends to win.\n\nEach further collision doubles S1’s range, here to 0–31. S2 sends frame after frame: the **capture effect**.',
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
  notes,
  takeaway: {
    sandbox: 'ethernet-collision',
    title: 'Ethernet does not collapse',
    picture: 'plateau',
    sources:
      'The model is compared with the analysis of Metcalfe and Boggs (1976) and the measurements of Shoch and Hupp (1980) and of Boggs, Mogul and Kent (1988). The hosts’ turnaround of 200 µs is fitted to the last of these. The often quoted limit of 37% applies to slotted ALOHA, where a collision wastes a whole frame.',
    text: 'With long frames, a saturated Ethernet stays close to its capacity. What suffers is **fairness** and delay: backoff favours the station that sent last.',
    slider: {
      question: 'How long must frames be to carry 8 Mb/s of data?',
      switch: 'frameBytes',
      step: 'all-at-once',
    },
    today:
      'Switches replaced contention with queues. Wi-Fi still shares a channel, and aggregates frames to spread the cost of acquiring it.',
    omits: 'The model has no bursty traffic, and no higher protocols that slow down after a loss.',
  },
}
