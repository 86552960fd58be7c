import {
  answer,
  answerBetween,
  atLeast,
  is,
  type Lesson,
  metricIs,
  step,
} from '../../../../document/shorthand.ts'
import { OTHER_OUTCOMES } from '../shared.ts'

const LONG_RUN = atLeast('runMs', 300)
const SATURATED = {
  arrivals: 'endless',
  network: 'eth10',
  access: 'backoff',
  frameBytes: 1518,
  longFrames: 0,
}

export const lesson: Lesson = {
  story: [
    step('all-at-once', 'Does Ethernet collapse under load?', {
      at: { ms: 0 },
      when: [is('arrivals', 'endless'), is('access', 'backoff')],
      text: 'Each of {switch:stations} stations always has a frame to send: the network is **saturated**. All find the cable idle and start at once.\n\nWill collisions leave any time for data?',
      highlight: ['Stations'],
      look: ['S1'],
      layer: 'frame',
    }),
    step('all-ask', 'An idealised Ethernet', {
      at: { kind: 'transmitOpen' },
      when: [is('arrivals', 'endless'), is('access', 'oracle')],
      text: 'Each of {switch:stations} stations always has a frame to send. In the 1976 analysis, each knows the number Q of waiting stations and sends in a slot with probability 1/Q.',
      highlight: ['sending'],
      look: ['S1'],
      layer: 'frame',
    }),
    step('by-chance', 'Frames arrive at random', {
      at: { kind: 'transmitOpen' },
      when: [is('arrivals', 'poisson')],
      text: 'Together, {switch:stations} stations generate an **offered load** of {switch:offeredLoadPercent} of the cable’s capacity. The first finds the cable idle.',
      highlight: ['sending'],
      layer: 'frame',
    }),
    step('first-collision', 'A collision is short', {
      at: { kind: 'backoffOpen' },
      when: [is('access', 'backoff')],
      text: 'The signals collide, but each sender detects that within microseconds, jams and stops. A collision wastes only the start of a frame.',
      highlight: ['collision'],
      look: ['cable'],
      layer: 'frame',
    }),
    step('range', 'Backoff adapts to the load', {
      at: { kind: 'backoffOpen', where: { window: 16 } },
      text: 'Each collision doubles a station’s **backoff** range. One has now collided four times and draws from 0–15 slots.\n\nThe retries spread out, although no station knows how many others there are.',
      figure: 'backoff',
      highlight: ['0–15 slots'],
      look: ['*'],
      layer: 'frame',
    }),
    step('first-frame', 'One station acquires the cable', {
      at: { kind: 'frameDone', where: { outcome: 'sent' } },
      text: 'Once a signal has reached every station, the others **defer** until the frame ends.',
      highlight: ['deferring'],
      look: ['*'],
      layer: 'frame',
      ask: 'useful',
    }),
    step('plateau', 'Goodput under saturation', {
      at: { ms: 300 },
      when: [is('arrivals', 'endless'), LONG_RUN],
      text: 'Over the whole run the cable carries **{metric:goodputMbps}** of payload, its **goodput**. The gap below capacity is headers, collisions and idle backoff. It widens with shorter frames.',
      figure: 'goodput',
      highlight: ['goodput'],
      look: ['cable'],
      layer: 'frame',
    }),
    step('offered', 'Offered and carried load', {
      at: { ms: 300 },
      when: [is('arrivals', 'poisson'), LONG_RUN],
      text: 'At an offered load of {switch:offeredLoadPercent}, the cable carries **{metric:goodputMbps}** of payload, its **goodput**. Of all frames, {metric:framesDeferredPercent} have to defer.',
      figure: 'goodput',
      highlight: ['goodput'],
      look: ['cable'],
      layer: 'frame',
    }),
    step('fair', 'Is the cable shared fairly?', {
      at: { kind: 'runEnd' },
      text: 'With backoff, a success resets the winner’s range, while the losers’ ranges keep growing.',
      figure: 'shares',
      highlight: ['* (most)', '* (fewest)'],
      look: ['cable'],
      layer: 'frame',
      ask: 'capture',
    }),
  ],
  predictions: [
    {
      id: 'useful',
      question:
        '24 stations send 1,518-byte frames nonstop on a 10 Mb/s Ethernet. How much payload gets through?',
      overrides: { ...SATURATED, stations: 24, runMs: 400 },
      premise: [is('stations', 24), is('frameBytes', 1518), is('arrivals', 'endless')],
      reveal: { to: { ms: 100 }, figure: 'goodput', highlight: ['goodput'] },
      metric: 'goodputMbps',
      unit: 'Mb/s',
      choices: [
        answer('Under 2 Mb/s: it collapses', '<', 2),
        answerBetween('2 to 5 Mb/s', 2, 5),
        answerBetween('About 6 Mb/s', 5.000001, 7.5),
        answer('Over 7.5 Mb/s', '>', 7.5),
      ],
      because:
        'A collision wastes about 100 bit times, and a successful frame carries 12,000 bits. The often quoted limit of 37% applies to slotted ALOHA, where a collision wastes a whole frame.',
    },
    {
      id: 'capture',
      question:
        'Two busy stations collide. One has now collided three times in a row. The other won the last contest, so this is its first collision. Who usually sends next?',
      overrides: { ...SATURATED, stations: 2, turnaroundMicros: 0, runMs: 4000 },
      premise: [is('stations', 2), metricIs('attemptsMax', '>', 3)],
      reveal: { to: { ms: 1000 }, figure: 'shares' },
      metric: 'captureAfterThreeRatio',
      choices: [
        answer('The previous winner, in most cases', '>', 0.6),
        answer('Either: the winner has no clear advantage', '<=', 0.6),
      ],
      because:
        'The winner draws from 2 slots and the loser from 8. This is the **capture effect**: one line climbs for many frames while the other stays flat.',
    },
  ],
  invariants: ['channel-progress', 'no-intact-overlap'],
  suggestions: [
    { label: 'Use 64-byte frames', set: { frameBytes: 64 } },
    { label: 'Crash S1 now', action: 'crash', target: 'S1' },
  ],
  outcomes: OTHER_OUTCOMES,
  takeaway: {
    text: 'With long frames, a saturated Ethernet stays close to its capacity. What suffers is **fairness** and delay: backoff favours the station that sent last.',
    today:
      'Switches replaced contention with queues. Wi-Fi still shares a channel, and aggregates frames to spread the cost of acquiring it.',
    omits: 'Bursty traffic, and higher protocols that slow down after a loss.',
    next: 'lost-reply',
  },
}
