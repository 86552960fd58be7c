/** Questions about what the logs still allow. Each is answered by letting the servers stand for election, in one run each. */

import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import { not, type StateQuestion } from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import { crashes, heals, ofFive, ofThree, stands, writes } from './practice-runs.ts'

const LOGS = { figures: ['aligned-logs'], show: { cards: false } }
const VOTES = { cards: false, lanes: ['S*'], messages: ['RequestVote*', 'YES*', 'NO*'] }
/** The logs, and the election that begins at this time. */
const electionAt = (ms: number) => ({
  from: { ms },
  to: { ms: ms + 26 },
  figures: ['aligned-logs', 'sequence'],
  show: VOTES,
})
const restarts = (ms: number, server: string): Intervention => fault(ms, 'reboot', server)

/** The leader appends an entry that reaches only these followers, and crashes before it hears from them. */
const lastWrite = (
  ms: number,
  leader: string,
  x: number,
  ...followers: string[]
): Intervention[] => [
  fault(ms, 'isolate', [leader, ...followers].join()),
  writes(ms + 1, leader, x),
  crashes(ms + 14, leader),
  heals(ms + 15),
]

const wins = (server: string) => ({
  kind: 'change:text',
  entity: `${server}/role`,
  where: { after: 'leader' },
})
const [S2, S3] = [wins('S2'), wins('S3')]

export const whoCanWin: StateQuestion = {
  kind: 'state',
  title: 'The leader has crashed',
  question: 'Which of S2 and S3 could be elected next?',
  given: 'Crashed servers stay down. The others are connected, and may time out at any moment.',
  picture: LOGS,
  withinMs: 55,
  // A first attempt may only bring the candidate's term up to date.
  continuations: {
    S2: [stands(0, 'S2'), stands(28, 'S2')],
    S3: [stands(0, 'S3'), stands(28, 'S3')],
  },
  choices: [
    { text: 'Only S2', when: [S2, not(S3)] },
    { text: 'Only S3', when: [not(S2), S3] },
    { text: 'Either of them', when: [S2, S3] },
    { text: 'Neither of them', when: [not(S2), not(S3)] },
  ].map((choice) => ({ ...choice, rule: 'restrict' })),
  situations: [
    {
      id: 'shorter-log-can-win',
      title: 'The leader’s last entry reached S2',
      ...ofFive(...lastWrite(80, 'S1', 2, 'S2')),
      atMs: 110,
      plays: 'S3',
      reveal: electionAt(110),
      because:
        'Every running server would vote for S2. But a leader does not need the best log: here S3 wins with its own vote and those of S4 and S5.',
    },
    {
      id: 'shorter-log-lacks-a-majority',
      title: 'The last entry reached S2 and S4',
      ...ofFive(...lastWrite(80, 'S1', 2, 'S2', 'S4')),
      atMs: 110,
      plays: 'S3',
      reveal: electionAt(110),
      because:
        'Every running server would vote for S2. Here S3 tries, but S2 and S4 have longer logs, and refuse. S3 gets only its own vote and S5’s, and needs three.',
    },
    {
      id: 'longest-log-cannot-win',
      title: 'The leader of term 2 has crashed',
      ...ofFive(
        fault(80, 'isolate', 'S1,S2'),
        writes(81, 'S1', 2),
        writes(106, 'S1', 3),
        restarts(120, 'S1'),
        heals(121),
        stands(125, 'S5'),
        ...lastWrite(175, 'S5', 4, 'S3', 'S4'),
      ),
      atMs: 205,
      plays: 'S2',
      reveal: electionAt(205),
      because:
        'S3’s log ends in term 2, so every running server would vote for it. Here S2 tries, but its longer log ends in term 1, so S3 and S4 refuse. That leaves two votes of five.',
    },
    {
      id: 'every-survivor-must-agree',
      title: 'The leader and S5 have crashed',
      ...ofFive(crashes(79, 'S5'), ...lastWrite(80, 'S1', 2, 'S4')),
      atMs: 110,
      plays: 'S2',
      reveal: electionAt(110),
      because:
        'With two servers down, a candidate needs all three remaining votes. S4 refuses both S2 and S3, although its extra entry is not committed. Only S4 can win.',
    },
  ],
}

const THREE = ['S1', 'S2', 'S3']
/** All servers restart. Then this one stands twice, and appends an entry if it has won. */
const takesOver = (server: string): Intervention[] => [
  ...THREE.map((each) => restarts(0, each)),
  stands(1, server),
  stands(28, server),
  writes(55, server, 9),
]
const OVERWRITTEN = decision('replaces entry 2 (x=2)')

/** Figure 8 of the paper, with three servers: S3 has an entry of term 2 at index 2, and S1 copies its own to S2 in term 3. */
const RIVAL_ENTRY = [
  ...lastWrite(80, 'S1', 2),
  stands(96, 'S3'),
  ...lastWrite(121, 'S3', 3),
  restarts(137, 'S1'),
  stands(138, 'S1'),
  stands(165, 'S1'),
]

export const canBeLost: StateQuestion = {
  kind: 'state',
  title: 'The leader S1 has crashed',
  question: 'Can the entry x=2 still be overwritten?',
  given:
    'Any server may crash, restart with its log, or stand for election. Clients go on writing.',
  picture: LOGS,
  withinMs: 130,
  continuations: Object.fromEntries(THREE.map((server) => [server, takesOver(server)])),
  choices: [
    { text: 'Yes, a later leader may replace it', rule: 'restrict', when: [OVERWRITTEN] },
    { text: 'No, every later leader will have it', rule: 'restrict', when: [not(OVERWRITTEN)] },
  ],
  situations: [
    {
      id: 'entry-on-a-minority',
      ...ofThree(...lastWrite(80, 'S1', 2)),
      atMs: 110,
      plays: 'S2',
      rule: 'store',
      because:
        'S2 and S3 are a majority without the entry. Here the servers restart, S2 wins with S3’s vote, and its first write replaces the entry in S1’s log.',
    },
    {
      id: 'entry-is-safe-before-commit',
      title: 'S1 copied x=2 to S3, and crashed',
      ...ofThree(...lastWrite(80, 'S1', 2, 'S3')),
      atMs: 110,
      plays: 'S2',
      reveal: electionAt(110),
      because:
        'No server knows it, but the entry is safe. Only S2 lacks it. Here the servers restart, S2 stands, and both S1 and S3 refuse, because their logs are longer.',
    },
    {
      id: 'old-entry-on-a-majority',
      title: 'S1 led term 3, and crashed',
      ...ofThree(...RIVAL_ENTRY, crashes(240, 'S1')),
      atMs: 255,
      plays: 'S3',
      because:
        'The entry was on a majority, but S3’s log ended in term 2, and the others in term 1. Here the servers restart, and S3 wins and replaces it. This is why a leader does not commit an entry of an earlier term by counting its copies.',
    },
    {
      id: 'later-entry-protects',
      title: 'S1 copied x=4 to S2, and crashed',
      ...ofThree(...RIVAL_ENTRY, ...lastWrite(240, 'S1', 4, 'S2')),
      atMs: 270,
      plays: 'S3',
      reveal: { ...electionAt(270), to: { ms: 324 } },
      because:
        'Here the servers restart, and S3 stands. The logs of S1 and S2 end in term 3, so both refuse. An entry of the leader’s own term on a majority protects all entries before it.',
    },
    {
      id: 'later-entry-on-a-minority',
      title: 'S1 appended x=4, and crashed',
      ...ofThree(...RIVAL_ENTRY, ...lastWrite(240, 'S1', 4)),
      atMs: 270,
      plays: 'S3',
      because:
        'Only S1 had the entry of term 3. S2’s log ended in term 1, and S3’s in term 2. Here the servers restart, and S3 wins with S2’s vote. It overwrites both x=2 and x=4.',
    },
  ],
}
