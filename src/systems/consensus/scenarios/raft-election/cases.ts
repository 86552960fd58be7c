import {
  anyFaultOf,
  begins,
  crashOf,
  decides,
  erasureOf,
  isolationOf,
  lossOf,
  neverDecides,
  restartOf,
  sends,
  some,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import type { WhatIf } from '../../../../scenario/document/schema/case-schema.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'

const OTHERS = ['S1', 'S3', 'S4', 'S5']
const ONE_ELECTED = metricIs('leadersElected', '=', 1)
const S2_LEADS = [ONE_ELECTED, some('S*', { state: 'done', result: 'S2 leads term 1' })]
const STANDS = sends('RequestVote*')
const WINS = begins('leader*')
const LAST_ELECTED = { kind: 'change:text', entity: '*/role', where: { after: 'leader' }, nth: -1 }
const SECOND_HEARTBEAT = { kind: 'messageSent', entity: 'S2/heartbeat.2' }

export const whatIf: WhatIf = {
  rounds: [{ to: SECOND_HEARTBEAT }, { run: 'clean', to: SECOND_HEARTBEAT }],
  cases: [
    {
      id: 'before-asking',
      situation: 'S2, before its RequestVote gets out',
      label: 'another wins',
      effect: 'succeeds',
      title: 'Another server wins term 1',
      text: 'No RequestVote from S2 gets through in time, so a majority can still vote in term 1. Any server becomes a **candidate** when its timer runs out. Another one does so, and wins.',
      domains: [erasureOf('S2', { before: STANDS }), isolationOf('S2', { before: WINS })],
      when: [ONE_ELECTED, metricIs('firstTermLeaders', '=', 1), neverDecides('S2 becomes leader*')],
      until: LAST_ELECTED,
    },
    {
      id: 'after-asking',
      situation: 'The candidate S2, after its RequestVote gets out',
      label: 'next term',
      effect: 'succeeds',
      title: 'Term 1 has no leader',
      text: 'Each server has only **one vote per term**. Too many have voted for S2 for anyone else to win term 1, but S2 never collects its majority. A timer runs out, and a later term gets a leader.',
      domains: [anyFaultOf('S2', { after: STANDS, before: WINS })],
      when: [ONE_ELECTED, metricIs('firstTermLeaders', '=', 0)],
      until: LAST_ELECTED,
    },
    {
      id: 'leader-stops',
      situation: 'The leader S2, after it wins',
      label: 'next term',
      effect: 'succeeds',
      title: 'A leader is elected for term 2',
      text: 'S2 no longer leads, so its heartbeats stop. A server’s **election timeout** runs out, and it becomes a candidate in term 2. Three votes of five are enough to make it the leader.',
      domains: [erasureOf('S2', { after: WINS })],
      when: [
        metricIs('leadersElected', '=', 2),
        metricIs('finalLeaders', '=', 'the leader of term 2'),
      ],
      until: LAST_ELECTED,
    },
    {
      id: 'leader-cut-off',
      situation: 'The leader S2, after it wins',
      label: 'two leaders',
      effect: 'harms',
      title: 'Two servers believe that they lead',
      text: 'The others hear no heartbeat, and elect a leader for term 2. S2 never hears of that term, so it does not step down. Each **term** still has only one leader, and only the newer one can reach a majority.',
      domains: [isolationOf('S2', { after: WINS })],
      when: [
        metricIs('leadersElected', '=', 2),
        metricIs('finalLeaders', '=', 'the leader of term 1 and the leader of term 2'),
      ],
      until: LAST_ELECTED,
    },
    {
      id: 'other-crashes',
      situation: 'A server other than S2, at any time',
      label: 'three are enough',
      effect: 'succeeds',
      title: 'S2 leads without {machine}',
      text: 'A candidate needs only a **majority**, which is three votes of five, and does not wait for the rest. S2 wins term 1, and its heartbeats keep the other three from starting a new election.',
      domains: [crashOf(OTHERS)],
      when: [...S2_LEADS, metricIs('highestTerm', '=', 1)],
      until: SECOND_HEARTBEAT,
    },
    {
      id: 'other-cut-off',
      situation: 'A server other than S2, at any time',
      label: 'three are enough',
      effect: 'succeeds',
      title: '{machine} starts elections in vain',
      text: '{machine} hears no heartbeat, so it starts one term after another. Alone, it never gets a **majority**. S2 wins term 1 with three votes of five, and stays the leader while the partition lasts.',
      domains: [isolationOf(OTHERS)],
      when: [
        ...S2_LEADS,
        decides('{machine} starts an election*'),
        metricIs('highestTerm', '>', 2),
      ],
      until: { kind: 'change:text', entity: '{machine}/current_term', where: { after: '3' } },
    },
    {
      id: 'other-restarts',
      situation: 'A server other than S2, at any time',
      label: 'keeps its vote',
      effect: 'succeeds',
      title: '{machine} restarts as a follower',
      text: 'A server saves its **term and vote** on disk before it sends anything, so a restart cannot make it vote twice in a term. S2 wins term 1, and its heartbeats keep {machine} a follower.',
      domains: [restartOf(OTHERS)],
      when: [...S2_LEADS, metricIs('highestTerm', '=', 1)],
      until: SECOND_HEARTBEAT,
    },
    {
      id: 'vote-lost',
      situation: 'A RequestVote, a YES or a NO',
      label: 'three are enough',
      effect: 'succeeds',
      title: 'S2 still gets a majority',
      text: 'A candidate needs only a **majority**: its own vote and two others. This loss costs S2 at most one vote, which it can spare. It wins term 1, and no second election is needed.',
      domains: [lossOf(['RequestVote*', 'YES', 'NO'])],
      when: [...S2_LEADS, metricIs('highestTerm', '=', 1)],
      until: LAST_ELECTED,
    },
    {
      id: 'heartbeat-lost',
      situation: 'A heartbeat',
      label: 'no change',
      effect: 'succeeds',
      title: 'The next heartbeat comes in time',
      text: 'The leader sends a heartbeat every 75 ms, and an **election timeout** lasts at least 150 ms, usually longer. Here the next heartbeat reaches {receiver} before its timer runs out, so it starts no election.',
      domains: [lossOf('heartbeat*')],
      when: [...S2_LEADS, neverDecides('{receiver} starts an election*')],
      until: handled('{receiver}', 'heartbeat'),
    },
  ],
}
