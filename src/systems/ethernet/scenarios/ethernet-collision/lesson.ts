import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  atLeast,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { challenges } from './challenges.ts'
import { FAULT_OUTCOMES } from './fault-outcomes.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const collision = (station: string) => ({ kind: 'collision', entity: `${station}/frame1/try1` })
const CRASH_S2 = {
  label: 'Crash S2 during the collision',
  action: 'crash',
  target: 'S2',
  at: { ms: 0.015 },
} as const
const UNDISTURBED = { never: { kind: 'intervention' } }
const START = { ms: 0 }
const accepted = (station: string) => ({ kind: 'accepted', entity: `${station}/frame1` })
const DAMAGED = { kind: 'damaged', entity: 'S1/frame1' }
const GAVE_UP = { kind: 'frameDone', nth: 2 }

export const lesson: Lesson = {
  runs: [
    run('standard', 'A cable of 2.5 km'),
    run('long', 'A cable of 8 km', { overrides: { cableMetres: 8000 } }),
    run('fixed', 'A fixed backoff', { overrides: { backoff: 'off' } }),
    run('rules', 'One collision, rule by rule'),
  ],
  story: [
    step.withoutButtons('first', 'One cable, no coordinator', {
      run: 'standard',
      at: { ms: 0.008 },
      text: 'Stations share one cable, and overlapping signals destroy each other. The first rule is **carrier sense**: listen before sending.\n\nS1 hears nothing and starts. As time passes, its frame spreads along the cable towards S2.',
      highlight: ['frame from S1'],
      keywords: { 'its frame': 'frame from S1' },
      ties: [{ sentence: 'As time', at: { ms: 0.004 } }],
    }),
    step('heard', 'S2 starts too, and detects the collision', {
      aliases: ['second', 'second-by-chance', 'heard-on-3'],
      run: 'standard',
      at: { ms: 0.019 },
      text: 'S1’s signal takes time to travel, so S2 still finds the cable idle. It starts at the last moment.\n\nThe second rule is **collision detection**: S2 keeps listening, and hears S1.\n\nIt finishes the **preamble** that begins every frame, and sends a short **jam signal**.',
      note: 'Carrier sense tells a station only about the cable at its own position. S1’s signal needs about 11 µs to cover the 2.5 km, and during that time S2 hears nothing. Here S2 starts at the last possible moment, which is the worst case, so it detects the collision at once.\n\nWhy jam, and not simply stop? A very short overlap might go unnoticed. The jam makes the collision last long enough to be detected.',
      ties: [
        { sentence: 'The second', at: collision('S2'), highlight: ['S2: collision detected'] },
        {
          sentence: 'It finishes',
          at: { ms: 0.018 },
          highlight: ['S2: collision detected', 'jamming'],
        },
      ],
      keywords: { 'S1’s signal': 'frame from S1', 'collision detection': 'collision detected' },
    }),
    step.withoutButtons('news', 'S1 detects the collision too', {
      run: 'standard',
      at: collision('S1'),
      text: 'S2 stops, and will try again after a random wait, its backoff, which here is zero. Its signal is still on its way to S1.\n\nS1 detects the collision after a whole **round trip**, and only because it is still sending.',
      ties: [
        { sentence: 'S1 detects', at: collision('S1'), highlight: ['S1: collision detected'] },
      ],
      keywords: { collision: 'collision detected' },
    }),
    step.withoutButtons('unnoticed', 'A longer cable', {
      aliases: ['too-short'],
      at: { ms: 0.03 },
      text: 'A signal takes 35 µs to cross 8 km, and S1’s frame lasts 58 µs. S2 again starts just before the signal arrives.',
      note: 'The round trip on this cable takes 69 µs, which is longer than the 58 µs of a 64-byte frame with its 8-byte preamble. In general, a frame of L bits at R bits per second lasts L / R seconds. That must be at least twice the time that a signal needs to cross the cable.\n\nSo a longer cable needs longer frames, and so does a higher bit rate. Ethernet limits the length of the cable, and pads short frames to 64 bytes.',
      ask: 'silent',
      from: START,
    }),
    step('through', 'Each station waits a random time', {
      aliases: ['draw', 'draw-on-3', 'through-by-chance'],
      run: 'standard',
      at: accepted('S1'),
      text: 'The third rule is **exponential backoff**: wait 0 or 1 slots of 51 µs, at random. Each further collision doubles that range, up to 0–1,023.\n\nBack on the short cable, S2 draws 0 and sends once the cable is quiet.\n\nS1 draws 1, then hears S2 and defers. Both frames are received.',
      note: 'A **slot** is the time for 512 bits, and covers a round trip on the largest network that the standard allows. On such a network, a station that draws a later slot hears the earlier one in time, and defers.\n\nWhy double the range? No station knows how many others are competing. A small range wastes little time when there are few, and each further collision suggests that there are more.',
      suggestions: [
        { label: 'Add a third station', set: { stations: 3 } },
        CRASH_S2,
        { label: 'Send frames of only 8 bytes', set: { padding: 'off', frameBytes: 8 } },
      ],
      historyFrom: START,
      from: collision('S1'),
      ties: [
        {
          sentence: 'Back on',
          at: { kind: 'transmitOpen', entity: 'S2/frame1/try2' },
          highlight: ['S2: Backoff slots'],
        },
        { sentence: 'S1 draws', at: accepted('S2'), highlight: ['received'] },
      ],
      keywords: {
        backoff: 'backoff *',
        'S2 draws 0': 'frame from S2',
        'S1 draws 1': 'frame from S1',
      },
    }),
    step('same-wait', 'What if the wait is fixed?', {
      aliases: ['given-up'],
      at: { ms: 0.05 },
      text: 'Suppose that both stations always wait exactly one slot after a collision.',
      note: 'Both stations follow the same rule after the same event, so they meet again. Giving each station its own fixed wait would separate them, but someone would have to assign the waits, and the shortest would always win.\n\nWith random waits, two stations draw the same slot with probability 1/2 after their first collision, 1/4 after the second, and 1/8 after the third. A long series of collisions is possible, but very unlikely.',
      highlight: ['Backoff slots'],
      ask: 'fixed-backoff',
      historyFrom: START,
      from: collision('S2'),
    }),
    step.withoutButtons('rules', 'The whole protocol', {
      run: 'rules',
      from: START,
      at: accepted('S1'),
      figures: ['protocol-rules'],
      text: 'With CSMA/CD, a sender detects every collision of its frame, if the frame outlasts a round trip on the cable. Random backoff makes it likely that a later attempt succeeds, but delivery is not guaranteed.',
      try: '\n\nA machine’s name marks the last rule that it followed.',
    }),
  ],
  predictions: [
    {
      id: 'fixed-backoff',
      question: 'What happens to their two frames?',
      run: 'fixed',
      reveal: {
        to: { kind: 'runEnd' },
        ties: [
          {
            sentence: 'Equal waits',
            at: { kind: 'collision', entity: 'S1/frame1/try2' },
            highlight: ['Attempt'],
          },
          { sentence: 'Both stations', at: GAVE_UP, highlight: ['Attempt'] },
        ],
        keywords: { 'give up': 'gave up' },
      },
      metric: 'framesAbandoned',
      choices: [
        answer(
          'Both get through',
          '=',
          0,
          'Waiting helps only if one station starts early enough for the other to hear it, and equal waits never bring that about.',
        ),
        answer(
          'Only one gets through',
          '=',
          1,
          'A collision has no winner: both stations stop, and both then wait for the same time.',
        ),
        answer('Neither gets through', '=', 2),
      ],
      because:
        'Equal waits recreate the collision every time.\n\nBoth stations give up after 16 attempts; the chart shows the last three. The waits must differ, and random ones need no agreement between stations.',
    },
    {
      id: 'silent',
      question: 'Who detects the collision?',
      run: 'long',
      reveal: {
        to: DAMAGED,
        ties: [
          { sentence: 'S1 has', at: { ms: 0.069 }, highlight: ['S1: idle'] },
          { sentence: 'It never', at: DAMAGED, highlight: ['damaged'] },
        ],
        keywords: { damaged: 'damaged' },
      },
      metric: 'silentLosses',
      choices: [
        answer(
          'Both stations',
          '=',
          0,
          'A station detects a collision only while it is sending, and S2’s signal needs another 35 µs to reach S1.',
        ),
        answer('Only S2', '=', 1),
        answer(
          'Neither station',
          '=',
          2,
          'S1’s signal reaches S2 just after S2 has started, so S2 is still sending when it hears it.',
        ),
      ],
      because:
        'S1 has finished when S2’s signal arrives.\n\nIt never learns that its frame is damaged. A frame must outlast a round trip, so this cable is too long.',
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
    ...FAULT_OUTCOMES,
  ],
  rules,
  notes,
  takeaway: {
    title: 'Carrier sense multiple access with collision detection',
    picture: 'through',
    sources:
      'The protocol is from Metcalfe and Boggs (1976), with the slot time, jam signal and attempt limit of 10 Mb/s Ethernet. S2 starts at the last possible moment, which is the worst case.',
    onPhone: 'figures',
    text: '**CSMA/CD**: listen before sending, stop on a collision, and retry after a random backoff. Detection works only if a frame outlasts a round trip, hence Ethernet’s minimum frame size.',
    slider: {
      question: 'From what cable length does a collision go unnoticed?',
      switch: 'cableMetres',
      step: 'news',
    },
    today:
      'Switched Ethernet has no collisions, but Wi-Fi still listens before sending, and backs off at random.',
    omits:
      'The model has no attenuation or reflections, and none of the repeaters that a cable this long would need. Idle time during a backoff counts as the interframe gap; some textbooks add 96 bit times after it.',
  },
  challenges,
}
