import { answer, answerBetween, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { atLeast, type Lesson, metricIs } from '../../../../document/shorthand.ts'

const collision = (station: string) => ({ kind: 'collision', entity: `${station}/frame1/try1` })
const S1_BACKS_OFF = { kind: 'backoffOpen', entity: 'S1/frame1' }
const CRASH_S2 = {
  label: 'Crash S2 during the collision',
  action: 'crash',
  target: 'S2',
  at: { ms: 0.015 },
} as const
const UNDISTURBED = { never: { kind: 'intervention' } }

export const lesson: Lesson = {
  runs: [
    run('standard', 'A cable of 2.5 km'),
    run('long', 'A cable of 8 km', { overrides: { cableMetres: 8000 } }),
    run('fixed', 'A fixed backoff', { overrides: { backoff: 'off' } }),
  ],
  story: [
    step.withoutButtons('first', 'One cable, no coordinator', {
      run: 'standard',
      at: { ms: 0.008 },
      text: 'Stations share one cable, and overlapping signals destroy each other. Ethernet’s first rule is **carrier sense**: listen before sending.\n\nS1 hears nothing and starts. Time runs across and the cable down; the signal has not yet reached S2.',
      highlight: ['frame from S1'],
    }),
    step('heard', 'S2 starts too, and detects the collision', {
      aliases: ['second', 'second-by-chance', 'heard-on-3'],
      run: 'standard',
      at: { ms: 0.019 },
      text: 'Because of this **propagation delay**, S2 finds the cable idle and starts just before S1’s signal arrives.\n\nThe second rule is **collision detection**: keep listening while sending. S2 hears S1. It finishes the **preamble** that begins every frame, sends a short **jam signal** and stops.',
      highlight: ['S2: collision detected', 'jamming'],
    }),
    step('news', 'S1 detects the collision too', {
      run: 'standard',
      at: collision('S1'),
      text: 'S2’s signal has to travel back, so a whole **round trip** has passed when S1 hears it.\n\nS1 detects the collision only because it is still sending.',
      highlight: ['S1: collision detected'],
      invariants: ['every-collision-seen'],
      suggestions: [
        { label: 'Send frames of only 8 bytes', set: { padding: 'off', frameBytes: 8 } },
      ],
    }),
    step('unnoticed', 'A longer cable', {
      aliases: ['too-short'],
      at: { ms: 0.03 },
      text: 'With its preamble, a 64-byte frame lasts 57.6 µs, and a signal takes 4.33 µs per km.',
      ask: 'silent',
    }),
    step('through', 'Each station waits a random time', {
      aliases: ['draw', 'draw-on-3', 'through-by-chance'],
      run: 'standard',
      at: { kind: 'accepted', entity: 'S1/frame1' },
      text: 'The third rule is **exponential backoff**: wait 0 or 1 slot times, and double the range after each further collision.\n\nBack on the 2.5 km cable, S2 draws 0 and sends first. S1 draws 1, then senses S2’s frame and **defers** until it has passed. Both frames arrive.',
      highlight: ['Backoff slots', 'received'],
      suggestions: [{ label: 'Add a third station', set: { stations: 3 } }, CRASH_S2],
    }),
    step('same-wait', 'Must the wait be random?', {
      aliases: ['given-up'],
      at: S1_BACKS_OFF,
      text: 'Suppose that both stations always wait exactly one slot after a collision.',
      highlight: ['Backoff slots'],
      ask: 'fixed-backoff',
    }),
  ],
  predictions: [
    {
      id: 'fixed-backoff',
      question: 'What happens to their two frames?',
      run: 'fixed',
      reveal: {
        to: { kind: 'runEnd' },
        figures: ['contention'],
        highlight: ['Attempt', 'gave up'],
        invariants: ['quiesces'],
      },
      metric: 'framesAbandoned',
      choices: [
        answer('Both get through', '=', 0),
        answer('Only one gets through', '=', 1),
        answer('Neither gets through', '=', 2),
      ],
      because:
        'Equal waits recreate the collision, until both stations give up after 16 attempts. Randomness is what breaks the symmetry.',
    },
    {
      id: 'silent',
      question: 'Above what cable length can S1 miss a collision?',
      run: 'long',
      reveal: { to: { kind: 'damaged', entity: 'S1/frame1' }, highlight: ['damaged'] },
      metric: 'silentLossFromMetres',
      unit: 'm',
      choices: [
        answer('About 2.5 km', '<=', 4000),
        answerBetween('About 6.7 km', 4000.001, 9000),
        answer('More than 10 km', '=', 'none'),
      ],
      because:
        'A frame must outlast a round trip: 57.6 µs covers 6.65 km and back. On a longer cable, even by two metres, S1 has finished when S2’s signal arrives. It never learns that its frame was damaged.',
    },
  ],
  invariants: ['every-collision-seen', 'no-intact-overlap'],
  suggestions: [CRASH_S2],
  outcomes: [
    outcome('A collision goes undetected', {
      when: [metricIs('silentLosses', '>', 0), UNDISTURBED],
      witness: { kind: 'damaged' },
      figures: ['space-time'],
      text: 'The sender finishes before the other signal reaches it, so it will not retry its damaged frame. The frame is too short for this cable.',
    }),
    outcome('Backoff gives every station its turn', {
      when: [atLeast('stations', 3), metricIs('framesAbandoned', '=', 0), UNDISTURBED],
      witness: { kind: 'frameDone', where: { outcome: 'sent' }, nth: -1 },
      figures: ['contention'],
      show: { cards: false },
      text: 'More stations collide more often, but their growing backoff ranges separate them. No frame needs more than **{metric:attemptsMax}** attempts.',
    }),
  ],
  takeaway: {
    title: 'Carrier sense multiple access with collision detection',
    picture: 'through',
    sources:
      'The protocol is from Metcalfe and Boggs (1976), with the slot time, jam signal and attempt limit of 10 Mb/s Ethernet. S2 starts at the last possible moment, which is the worst case.',
    text: '**CSMA/CD**: listen before sending, stop on a collision, and retry after a random backoff. Detection works only if a frame outlasts a round trip, hence Ethernet’s minimum frame size.',
    today:
      'Switched Ethernet has no collisions, but Wi-Fi and RPC clients still use randomised exponential backoff.',
    omits:
      'The model has no attenuation or reflections, and none of the repeaters that a cable this long would need. Idle time during a backoff counts as the interframe gap; some textbooks add 96 bit times after it.',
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
