/** The named runs. Their seeds decide who wins each election, so they depend on the protocol's timers. */

import { fault, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

const pause = (ms: number, client: string, forMs: number): Intervention => ({
  ...fault(ms, 'pause', client),
  amount: Math.round(forMs * 1000),
})
const lose = (ms: number, message: string, ...ordinals: number[]): Intervention[] =>
  ordinals.map((n) => fault(ms, 'lose', `${message}.${n}`))

/** Figure 8 of the paper, up to (c). The clients are paused, so that each leader receives one request. */
const FIGURE_8 = [
  pause(1, 'C2', 102.7),
  fault(45.7, 'reboot', 'S2'),
  // (a) S1 leads term 2, and its entry reaches only S2.
  ...lose(81.3, 'S1/append', 10, 11, 12),
  fault(86, 'crash', 'S1'),
  pause(86, 'C1', 48.6),
  // (b) S5 leads term 3, and its entry reaches nobody.
  ...lose(105.5, 'S5/append', 5, 6, 7, 8),
  fault(105.6, 'crash', 'S5'),
  fault(105.6, 'reboot', 'S1'),
  pause(105.6, 'C2', 150),
  // (c) S1 leads term 4, and repairs the log of S3 but not that of S4.
  ...lose(130.8, 'S4/appended', 7),
]
const AFTER_C = pause(136.3, 'C1', 100)
const STALE_LEADER = [
  fault(86, 'isolate', 'S1,C1'),
  pause(86, 'C1', 53),
  fault(153, 'heal', 'cable'),
]
/** S1 appends entries that never commit, and returns when its successor S2 crashes. */
export const PARTITION = {
  seed: 197,
  interventions: [
    fault(68, 'isolate', 'S1,C1'),
    fault(139, 'crash', 'S2'),
    fault(139, 'heal', 'cable'),
  ],
}
/** Figure 8 (d): S1 crashes before its entry of term 4 is stored elsewhere, and S5 wins term 5. */
export const S5_RETURNS = {
  seed: 241,
  interventions: [
    ...FIGURE_8,
    ...lose(136, 'S1/append', 18, 19),
    AFTER_C,
    fault(136.3, 'crash', 'S1'),
    fault(136.3, 'reboot', 'S5'),
    fault(162.8, 'reboot', 'S1'),
  ],
}

export const runs: NonNullable<Lesson['runs']> = [
  { id: 'clean', title: 'No faults', seed: 11 },
  {
    id: 'slow',
    title: 'The entry is slow to reach S3',
    seed: 197,
    interventions: [{ ...fault(53, 'delay', 'S1/append.8'), amount: 4500 }],
  },
  { id: 'partition', title: 'S1 and C1 are cut off', ...PARTITION },
  {
    id: 'overwritten',
    title: 'Any entry on a majority commits',
    ...S5_RETURNS,
    overrides: { servers: '5', bug: 'old-terms' },
  },
  {
    id: 'protected',
    title: 'Raft’s commit rule',
    seed: 241,
    overrides: { servers: '5' },
    interventions: [...FIGURE_8, AFTER_C],
  },
  {
    id: 'local-reads',
    title: 'The leader answers reads by itself',
    seed: 11,
    overrides: { bug: 'local-reads' },
    interventions: STALE_LEADER,
  },
  { id: 'logged-reads', title: 'Reads go through the log', seed: 11, interventions: STALE_LEADER },
  { id: 'rules', title: 'One write, rule by rule', seed: 197 },
  { id: 'rules-after-failure', title: 'A new leader, rule by rule', ...PARTITION },
]
