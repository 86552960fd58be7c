import type { StoryStep } from '../../../../document/document.ts'
import {
  answer,
  answerBetween,
  atLeast,
  atMost,
  is,
  isNot,
  type Lesson,
  metricIs,
  step,
} from '../../../../document/shorthand.ts'
import { OTHER_OUTCOMES } from '../shared.ts'

const ARRIVED: Omit<StoryStep, 'id'> = {
  at: { kind: 'accepted', entity: 'S1/frame1' },
  title: 'S1’s frame has arrived',
  text: 'A station that senses another’s signal **defers** until the cable is idle, so this frame is received intact. The stations have taken turns without any coordinator.',
  highlight: ['received'],
  look: ['S1/frame1'],
  layer: 'frame',
}

const UNDETECTED: Omit<StoryStep, 'id'> = {
  at: { kind: 'damaged', entity: 'S1/frame1', where: { reason: 'ownTransmission' } },
  title: 'A collision goes undetected',
  text: 'S1’s frame is damaged, but S1 finished before S2’s signal reached it, so it will not retry. The frame is too short for this cable.',
  highlight: ['damaged'],
  look: ['S1/frame1'],
  layer: 'signal',
}
const TWO_FRAMES = {
  stations: 2,
  frames: 1,
  start: 'last-moment',
  frameBytes: 64,
  network: 'eth10',
}

export const lesson: Lesson = {
  story: [
    step('first', 'One cable, no coordinator', {
      at: { ms: 0 },
      text: 'Stations share one cable, and overlapping signals destroy each other. Ethernet’s solution is **CSMA/CD**: carrier sense multiple access with collision detection.\n\nIts first rule is **carrier sense**: listen before sending. A station that hears nothing starts to send.',
      highlight: ['S1'],
      look: ['S1'],
      layer: 'signal',
    }),
    step('second', 'S2 hears nothing and sends too', {
      at: { kind: 'transmitOpen', entity: 'S2/frame1/try1' },
      when: [isNot('start', 'random')],
      text: 'The diagram shows time across and position on the cable down. Because of **propagation delay**, S1’s signal has not quite reached S2. S2 finds the cable idle and starts too.',
      highlight: ['S2'],
      look: ['S2', 'S1'],
      layer: 'signal',
    }),
    step('second-by-chance', 'S2 finds the cable idle', {
      at: { kind: 'transmitOpen', entity: 'S2/frame1/try1' },
      when: [is('start', 'random')],
      text: 'The diagram shows time across and position on the cable down. S2 hears nothing and starts. Because of **propagation delay**, another signal may already be on its way.',
      highlight: ['S2'],
      look: ['S2', 'S1'],
      layer: 'signal',
    }),
    step('heard', 'S2 detects the collision', {
      at: { kind: 'collision', entity: 'S2/frame1/try1' },
      text: 'The second rule is **collision detection**: keep listening while sending. S2 hears another signal, so it sends a short **jam signal** and stops.',
      highlight: ['S2: collision detected', 'jamming'],
      look: ['S2'],
      layer: 'signal',
    }),
    step('news', 'S1 detects the collision too', {
      at: { kind: 'collision', entity: 'S1/frame1/try1' },
      text: 'The other signal has to travel back, and S1 detects it only because it is **still sending**.',
      highlight: ['S1: collision detected'],
      look: ['S1'],
      layer: 'signal',
      ask: 'silent',
    }),
    step('draw', 'Each station waits a random time', {
      at: { kind: 'backoffOpen', entity: 'S1/frame1' },
      when: [is('backoff', 'on')],
      text: 'The third rule is **exponential backoff**: wait 0 or 1 slot times, and double the range after each further collision.',
      highlight: ['Backoff slots', 'backoff *'],
      look: ['S1', 'S2'],
      layer: 'signal',
      ask: 'fixed-backoff',
    }),
    step('same-wait', 'Every station waits equally long', {
      at: { kind: 'backoffOpen', entity: 'S1/frame1' },
      when: [is('backoff', 'off')],
      text: 'Random backoff is off, so each station waits exactly **one slot time**.',
      highlight: ['Backoff slots', 'backoff *'],
      look: ['S1', 'S2'],
      layer: 'signal',
      ask: 'fixed-backoff',
    }),
    { ...UNDETECTED, id: 'unnoticed', when: [atLeast('cableMetres', 7000)] },
    {
      ...UNDETECTED,
      id: 'too-short',
      when: [atMost('cableMetres', 5500), is('padding', 'off'), atMost('frameBytes', 18)],
    },
    { ...ARRIVED, id: 'through', when: [is('backoff', 'on')] },
    { ...ARRIVED, id: 'through-by-chance', when: [is('backoff', 'off'), is('start', 'random')] },
    step('given-up', 'S1 gives up', {
      at: { kind: 'frameDone', entity: 'S1/frame1', where: { outcome: 'abandoned' } },
      when: [is('backoff', 'off')],
      text: 'All 16 attempts have collided. S1’s interface **drops the frame** and reports an error.',
      highlight: ['S1: Attempt', 'gave up'],
      look: ['S1/frame1'],
      layer: 'frame',
    }),
  ],
  predictions: [
    {
      id: 'fixed-backoff',
      question:
        'Suppose two stations always wait exactly one slot after a collision. What happens to their two frames?',
      overrides: { ...TWO_FRAMES, backoff: 'off', cableMetres: 2500 },
      premise: [{ occurs: { kind: 'backoffOpen', where: { slots: 1, window: 1 } } }],
      reveal: { to: { kind: 'runEnd' }, highlight: ['Attempt', 'gave up'] },
      metric: 'framesAbandoned',
      choices: [
        answer('Both get through', '=', 0),
        answer('Only the first gets through', '=', 1),
        answer('They keep colliding, and both are dropped', '=', 2),
      ],
      because:
        'Equal waits recreate the collision, until both stations give up after 16 attempts. Randomness is what breaks the symmetry.',
    },
    {
      id: 'silent',
      question:
        'With its preamble, a 64-byte frame lasts 57.6 µs, and a signal takes 4.33 µs per km. Above what cable length can S1 miss a collision?',
      overrides: { ...TWO_FRAMES, backoff: 'on', cableMetres: 8000 },
      premise: [{ occurs: { kind: 'transmitOpen', where: { bits: 576 } } }, is('network', 'eth10')],
      reveal: { to: { kind: 'damaged', entity: 'S1/frame1' }, highlight: ['damaged'] },
      metric: 'silentLossFromMetres',
      unit: 'm',
      choices: [
        answer('About 2.5 km', '<=', 4000),
        answerBetween('About 6.7 km', 4000.001, 9000),
        answer('Not on any cable up to 10 km', '=', 'none'),
      ],
      because:
        'A frame must outlast a **round trip**: 57.6 µs covers 6.65 km and back. On any longer cable, S1 finishes before S2’s signal arrives and never learns that its frame was damaged.',
    },
  ],
  invariants: ['every-collision-seen', 'no-intact-overlap'],
  suggestions: [
    { label: 'Start six stations at once', set: { stations: 6, start: 'together' } },
    { label: 'Send frames that are too short', set: { padding: 'off', frameBytes: 8 } },
    {
      label: 'Crash S2 at the collision',
      action: 'crash',
      target: 'S2',
      at: { kind: 'collision' },
    },
  ],
  outcomes: OTHER_OUTCOMES,
  takeaway: {
    text: '**CSMA/CD**: listen before sending, stop on a collision, and retry after a random backoff. Detection works only if a frame outlasts a round trip, hence Ethernet’s minimum frame size.',
    today:
      'Switched Ethernet has no collisions, but Wi-Fi and RPC clients still use randomised exponential backoff.',
    omits: 'Attenuation, reflections, and the repeaters that a cable this long would need.',
    next: 'ethernet-under-load',
  },
  challenges: [
    {
      id: 'collide-again',
      goal: 'Make the stations collide a second time.',
      hint: 'They collide again if both choose the same backoff. Fix a station’s choice, or try other seeds.',
      budget: { faults: 2, actions: ['pin'] },
      metWhen: [metricIs('attemptsMax', '>=', 3)],
    },
  ],
}
