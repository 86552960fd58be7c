import { call, fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  follows,
  not,
  type Practice,
  type StateQuestion,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

const run = (parameters: object, ...interventions: Intervention[]) => ({
  overrides: { byHand: 'on', ...parameters },
  interventions,
})
const sends = (micros: number, station: string, bytes = 64): Intervention =>
  call(micros / 1000, station, `send ${station === 'S1' ? 'S2' : 'S1'} ${bytes}`)
/** The station's next backoffs last this many slots. */
const draws = (station: string, ...slots: number[]): Intervention[] =>
  slots.map((amount) => ({ ...fault(0, 'pin', station), amount }))

const PICTURE = { figures: ['space-time'], show: { cards: false }, highlight: [] }
const CROSSING = 'The stations use classic Ethernet, and a signal crosses the cable in 11 µs.'
const queuedAt = (micros: number) => ({
  machine: 'S2',
  at: { kind: 'frameQueued', entity: 'S2/frame1' },
  ...run({}, sends(1, 'S1'), sends(micros, 'S2')),
})

const onFrame: ActionQuestion = {
  kind: 'action',
  title: 'S2 is about to get a frame to send',
  question: 'What does S2 do first?',
  given: CROSSING,
  picture: PICTURE,
  choices: [
    { text: 'It sends at once', rule: 'defer', when: [follows('send')] },
    {
      text: 'It waits until the cable is quiet',
      rule: 'defer',
      when: [follows('defer'), not(follows('send'))],
    },
    { text: 'It backs off for a random time', when: [follows('back-off')] },
  ],
  situations: [
    {
      id: 'signal-has-not-arrived',
      ...queuedAt(7),
      reveal: { to: { ms: 0.02 } },
      given: `${CROSSING} S1 began to send 6 µs ago.`,
      because: 'A station hears the cable only at its own position, so the frames collide.',
    },
    {
      id: 'signal-is-passing',
      ...queuedAt(31),
      reveal: { to: { ms: 0.09 } },
      given: `${CROSSING} S1 began to send 30 µs ago.`,
      because: 'A random backoff follows only a collision, and there has been none.',
    },
    {
      id: 'signal-outlasts-its-sender',
      ...queuedAt(63),
      reveal: { to: { ms: 0.09 } },
      given: `${CROSSING} S1 finished its frame 4 µs ago.`,
      because: 'S1 had finished, but the end of its frame had not yet reached S2.',
    },
  ],
}

const range = (window: number) => ({
  text: `From 0 to ${window - 1} slots`,
  rule: 'back-off',
  when: [{ kind: 'backoffOpen', where: { window } }],
})
const collides = (attempt: string) => ({
  machine: 'S1',
  at: { kind: 'collision', entity: `S1/${attempt}` },
})
const TOGETHER = [sends(1, 'S1'), sends(3, 'S2')]

const onCollision: ActionQuestion = {
  kind: 'action',
  title: 'S1 is about to detect a collision',
  question: 'From which range does S1 draw its backoff?',
  given: 'S1 is still trying to send its first frame, which has collided once before.',
  picture: PICTURE,
  withinMs: 0.012,
  choices: [range(2), range(4), range(6), range(8)],
  situations: [
    {
      id: 'second-collision',
      ...collides('frame1/try2'),
      ...run({}, ...draws('S1', 0), ...draws('S2', 0), ...TOGETHER),
      reason:
        'This is the frame’s second collision, so S1 draws one of **2² = 4** values, beginning with 0.',
    },
    {
      id: 'third-collision',
      ...collides('frame1/try3'),
      ...run({}, ...draws('S1', 0, 0), ...draws('S2', 0, 0), ...TOGETHER),
      given: 'S1 is still trying to send its first frame, which has collided twice before.',
      reason:
        'The range doubles with each collision. This is the third, so S1 draws one of **2³ = 8** values.',
    },
    {
      id: 'collision-of-next-frame',
      ...collides('frame2/try1'),
      ...run({}, ...draws('S1', 0), ...draws('S2', 1), ...TOGETHER, sends(50, 'S1')),
      given:
        'S1’s first frame got through after one collision. S1 is now sending its second frame, and S2 is still trying to send its first.',
      reason:
        'Collisions are counted **for each frame**, and this is the new frame’s first. For S2’s frame it is the second, so S2 has drawn from 0 to 3.',
    },
  ],
}

const detects = (station: string) => ({ kind: 'collision', entity: `${station}/frame1/try1` })
const [S1, S2] = [detects('S1'), detects('S2')]
const LONG = { cableMetres: 10_000 }
const TOO_LONG = 'This cable is longer than the standard allows: a signal crosses it in 43 µs.'

const whoDetects: StateQuestion = {
  kind: 'state',
  title: 'Both stations are sending',
  question: 'Who detects a collision?',
  // Each situation states its own times.
  given: '',
  picture: PICTURE,
  withinMs: 0.05,
  choices: [
    { text: 'Both stations', rule: 'jam', when: [S1, S2] },
    { text: 'Only S1', rule: 'finish', when: [S1, not(S2)] },
    { text: 'Only S2', rule: 'finish', when: [not(S1), S2] },
    { text: 'Neither station', rule: 'finish', when: [not(S1), not(S2)] },
  ],
  situations: [
    {
      id: 'long-cable-and-close-starts',
      ...run(LONG, sends(1, 'S1'), sends(6, 'S2')),
      atMs: 0.012,
      given: `${TOO_LONG} Each frame lasts 58 µs. S2 began 5 µs after S1.`,
      because:
        'S1 hears S2 after 43 + 5 = 48 µs of its frame, and S2 hears S1 after 38 µs. Both are still sending. A whole round trip is only the worst case.',
    },
    {
      id: 'first-frame-is-long',
      title: 'A long frame starts before a short one',
      ...run(LONG, sends(1, 'S1', 128), sends(31, 'S2')),
      atMs: 0.036,
      given: `${TOO_LONG} S1’s frame lasts 109 µs, and S2’s 58 µs. S2 began 30 µs after S1.`,
      because:
        'S1 hears S2 after 43 + 30 = 73 µs of its frame, which is long enough. S2 hears S1 after only 13 µs.',
    },
    {
      id: 'second-frame-is-long',
      title: 'A short frame starts before a long one',
      ...run(LONG, sends(1, 'S2'), sends(26, 'S1', 128)),
      atMs: 0.031,
      given: `${TOO_LONG} S1’s frame lasts 109 µs, and S2’s 58 µs. S1 began 25 µs after S2.`,
      because:
        'S1 hears S2 after 18 µs. But S1’s signal reaches S2 only 43 + 25 = 68 µs after S2 began, when S2 has finished. The length of the other station’s frame does not help.',
    },
    {
      id: 'short-frames-cross',
      title: 'Both stations send unpadded frames',
      ...run({ ...LONG, padding: 'off' }, sends(1, 'S1', 24), sends(6, 'S2', 24)),
      atMs: 0.012,
      given: `${TOO_LONG} The frames are not padded, and each lasts 26 µs. S2 began 5 µs after S1.`,
      because:
        'To hear the other, S1 would have to send for 48 µs, and S2 for 38 µs. Both finish sooner, so the signals overlap only in the middle of the cable.',
    },
  ],
}

export const practice: Practice = [onFrame, onCollision, whoDetects]
