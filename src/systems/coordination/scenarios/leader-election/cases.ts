import {
  begins,
  crashOf,
  decides,
  isolationOf,
  lossOf,
  neverDecides,
  restartOf,
  SAME_FATES,
  sends,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'
import { handled } from '../instants.ts'

const ONE_LEADER = metricIs('leaders', '=', 1)
const ALL_FOLLOW = { never: { kind: 'violation', entity: 'agreed' } }
/** P5 is the highest running process in the default run, and P4 after the crash of P5. */
const HIGHEST = ['P4', 'P5']
const HIGHEST_IS_GONE = metricIs('winner', '!=', 'P5')
/** The highest running process sends its second OK to the process just below it. */
const ANSWERS_NEXT = sends('OK', 2)
const WINS = sends('COORDINATOR')
/** P5 never waits, so its first bar is that of a leader or of a crash. */
const WINS_OR_CRASHES = begins('*')
const ELECTS_AGAIN = decides('* holds an election*')
const ANNOUNCED = handled('P*', 'coordinator', -1)

export const whatIf: WhatIf = {
  rounds: [
    { to: { kind: 'messageSent', entity: '*/heartbeat.1' } },
    { run: 'bully', from: { ms: 60 }, to: { ms: 95 } },
  ],
  cases: [
    {
      id: 'lower-crashes',
      situation: 'Any process but the highest, at any time',
      label: 'same winner',
      effect: 'succeeds',
      title: 'The highest running process still wins',
      text: 'The winner needs no vote from a lower process. It wins because no **higher** process answers its ELECTION in time. So the others agree on the same leader without {machine}.',
      domains: [crashOf(['P1', 'P2', 'P3', 'P4'])],
      when: [SAME_FATES, ONE_LEADER, ALL_FOLLOW],
      until: ANNOUNCED,
    },
    {
      id: 'highest-before-ok',
      situation: 'The highest, before it answers the next highest',
      label: 'next highest wins',
      effect: 'succeeds',
      title: 'The next highest process wins',
      text: 'The process just below {machine} sends ELECTION, and gets no OK in 10 ms. It takes that silence for a crash, and sends COORDINATOR. This is safe only in a **synchronous system**, where delays have a known bound.',
      domains: [crashOf(HIGHEST, { before: ANSWERS_NEXT })],
      when: [HIGHEST_IS_GONE, ONE_LEADER, ALL_FOLLOW],
      until: ANNOUNCED,
    },
    {
      id: 'highest-after-ok',
      situation: 'The highest, between its OKs and COORDINATOR',
      label: 'new election',
      effect: 'succeeds',
      title: 'A timeout starts a new election',
      text: '{machine}’s OK makes the next highest process give up, but no COORDINATOR follows. A process waits for a winner only for a limited time, and then holds a new **election**. The highest survivor wins it.',
      domains: [crashOf(HIGHEST, { after: ANSWERS_NEXT, before: WINS })],
      when: [HIGHEST_IS_GONE, ONE_LEADER, ALL_FOLLOW, ELECTS_AGAIN],
      until: ANNOUNCED,
    },
    {
      id: 'leader-crashes',
      situation: 'The winner, after COORDINATOR',
      label: 'new election',
      effect: 'succeeds',
      title: 'The survivors elect another leader',
      text: 'The others follow {machine}, but no HEARTBEAT comes. The first whose timer runs out holds a new **election**, and the highest survivor wins it.',
      domains: [crashOf('P*', { after: WINS })],
      when: [HIGHEST_IS_GONE, ONE_LEADER, ALL_FOLLOW, ELECTS_AGAIN],
      until: ANNOUNCED,
    },
    {
      id: 'cut-off',
      situation: 'A running process, at any time',
      label: 'two leaders',
      effect: 'harms',
      title: 'Each side has its own leader',
      text: 'The bully algorithm takes silence for a crash, and a **partition** looks just the same. {machine} leads alone on its side, and the highest of the others leads the rest. No majority is required, so nothing prevents this.',
      domains: [isolationOf('P*', { before: begins('crashed') })],
      when: [metricIs('leaders', '=', 2)],
    },
    {
      id: 'crashed-cut-off',
      situation: 'P5, after it has crashed',
      label: 'no change',
      effect: 'succeeds',
      title: 'P5 is silent anyway',
      text: 'The others cannot tell a crashed process from one that is cut off. P4 gets no answer from P5 in either case, and wins as before.',
      domains: [isolationOf('P5', { after: begins('crashed') })],
      when: [SAME_FATES, ONE_LEADER],
      until: ANNOUNCED,
    },
    {
      id: 'restarts',
      situation: 'A running process that has not won',
      label: 'same winner',
      effect: 'succeeds',
      title: 'The highest running process still wins',
      text: '{machine} forgets any election. In this model it first waits to hear from a leader, and holds an **election** if it hears from none in time. In the end, all follow the highest running process.',
      domains: [
        restartOf(['P1', 'P2', 'P3', 'P4'], { before: WINS }),
        restartOf('P5', { before: WINS_OR_CRASHES }),
      ],
      when: [ONE_LEADER, ALL_FOLLOW],
      until: ANNOUNCED,
    },
    {
      id: 'leader-restarts',
      situation: 'The winner, after COORDINATOR',
      label: 'wins again',
      effect: 'succeeds',
      title: '{machine} is elected again',
      text: '{machine} forgets that it leads, so it sends no HEARTBEAT. A timer runs out, and a new **election** begins. {machine} is still the highest running process, so it wins again.',
      domains: [restartOf('P*', { after: WINS })],
      when: [metricIs('winner', '=', '{machine}'), ELECTS_AGAIN],
      until: ANNOUNCED,
    },
    {
      id: 'highest-returns',
      situation: 'The crashed P5, before P4 asks it',
      label: 'P5 wins',
      effect: 'succeeds',
      title: 'P5 is back in time, and wins',
      text: 'P5 answers P4’s ELECTION with OK, so P4 gives up. P5 has no higher process to ask, and wins. The highest running process always takes over, which gives the **bully algorithm** its name.',
      domains: [restartOf('P5', { after: begins('crashed') })],
      when: [
        metricIs('winner', '=', 'P5'),
        decides('P5 tells P4 to give up*'),
        neverDecides('P4 wins*'),
      ],
      until: ANNOUNCED,
    },
    {
      id: 'only-answer-lost',
      situation: 'An ELECTION or OK between the two highest',
      label: 'two leaders',
      effect: 'harms',
      title: 'Two processes win at once',
      text: 'The second highest process depends on a single OK. It gets none, takes that for a crash, and wins, as does the highest. Both lead until the higher one’s message arrives. The algorithm assumes that no message is lost.',
      domains: [lossOf(['ELECTION', 'OK'], { from: ['P3', 'P4', 'P5'], to: ['P3', 'P4', 'P5'] })],
      when: [{ occurs: { kind: 'violation', entity: 'unique' } }, ONE_LEADER],
      until: ANNOUNCED,
    },
    {
      id: 'other-answer-comes',
      situation: 'Any other ELECTION or OK',
      label: 'one OK is enough',
      effect: 'succeeds',
      title: 'One OK is enough',
      text: 'A process sends ELECTION to **every** higher process, and one OK is enough to make it give up. Despite this loss, every lower candidate still gets an OK, so only the highest running process wins.',
      domains: [lossOf(['ELECTION', 'OK'])],
      when: [SAME_FATES, ONE_LEADER, ALL_FOLLOW],
      until: ANNOUNCED,
    },
    {
      id: 'announcement-lost',
      situation: 'A COORDINATOR, if a HEARTBEAT follows in time',
      label: 'learns later',
      effect: 'succeeds',
      title: 'A HEARTBEAT names the leader',
      text: '{receiver} misses the announcement. In this model the leader’s HEARTBEAT also says who leads. It arrives before {receiver}’s timer runs out, so no new election is needed.',
      domains: [lossOf('COORDINATOR')],
      when: [metricIs('winner', '=', '{sender}'), neverDecides('* holds an election*')],
      until: {
        ...handled('{receiver}', 'heartbeat'),
        after: { kind: 'lost', entity: '{sender}/coordinator*' },
      },
    },
    {
      id: 'announcement-missed',
      situation: 'A COORDINATOR to P1, if P1 times out first',
      label: 'new election',
      effect: 'succeeds',
      title: 'P1 holds another election',
      text: 'P1 misses the announcement, and its timer runs out before the first HEARTBEAT arrives. It holds a needless **election**, but {sender} is still the highest running process, and remains the leader.',
      domains: [lossOf('COORDINATOR', { to: ['P1'] })],
      when: [metricIs('winner', '=', '{sender}'), decides('P1 holds an election*')],
      until: ANNOUNCED,
    },
  ],
}
