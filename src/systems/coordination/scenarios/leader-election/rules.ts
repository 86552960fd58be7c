import {
  decision,
  handling,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'
import { handled } from '../instants.ts'
import { BULLY, LEADER_CRASHES, RING } from './shared.ts'

const BY_HAND = is('byHand', 'on')
const FORWARD_ALL = is('bug', 'forward-all')
const RESTART_TIMEOUT = 'Start the timeout of rule {rule:suspect} again.'
const UNPROMPTED = 'If you have not yet sent or passed on an **ELECTION**, send one'
const RESTARTS = { kind: 'reboot' }
const violated = (check: string) => ({ kind: 'violation', entity: check })
const show = {
  messages: ['ELECTION', 'OK', 'COORDINATOR', 'leader', 'waiting', '*timeout'],
  cards: false,
}
const FIRST_ELECTION = { historyFrom: handled('P1', 'silence'), from: { ms: 25.9 }, show }
const SECOND_CRASH = { historyFrom: { ms: 75 }, from: { ms: 86 }, show }
const TOP_TWO = {
  historyFrom: handled('P4', 'election'),
  from: { ms: 30 },
  show: { ...show, lanes: ['P4', 'P5'], axis: 'time' },
} as const
const P3_RESTARTS = [fault(60, 'reboot', 'P3')]

const bully: Rule[] = [
  rule(
    'suspect',
    'If you are neither leading nor electing, and get no **HEARTBEAT** or **COORDINATOR** for a random 20 to 48 ms, hold an election.',
    {
      evidence: [decision('holds an election')],
    },
  ),
  rule(
    'challenge',
    'To hold an election, send **ELECTION** to every higher process. You are now electing.',
    {
      // The highest process has nobody to send it to.
      evidence: [sending('election'), { ...handling('“elect”'), unless: sending('election') }],
      sends: ['ELECTION'],
    },
  ),
  rule(
    'answer',
    'On **ELECTION**, answer **OK**, and hold an election unless you are already electing or waiting for a winner.',
    {
      evidence: [handling('on_election')],
      sends: ['OK'],
      changes: [struck(is('bug', 'no-ok'), 'answer **OK**, and')],
      need: {
        seed: BULLY.seed,
        without: { bug: 'no-ok' },
        scene:
          'All five processes are running and have no leader, when P1 times out and sends ELECTION to the other four.',
        harm: {
          title: 'For a moment, all five processes lead',
          text: 'P1 starts an election, and every higher process holds its own. None of them gets an OK, so each of them wins.',
          at: { ms: 37.9 },
          ...FIRST_ELECTION,
          show: { ...show, axis: 'time' },
        },
        otherwise: {
          title: 'Only P5 leads',
          text: 'P1 to P4 each get an OK from a higher process, and wait. Only P5 gets none, so it wins.',
          at: { ms: 39 },
          ...FIRST_ELECTION,
          show: { ...show, messages: ['OK', 'COORDINATOR', 'leader', 'waiting'] },
        },
      },
    },
  ),
  rule('wait', `On **OK**, stop electing, and wait for a winner. ${RESTART_TIMEOUT}`, {
    evidence: [handling('on_ok')],
    changes: [struck(is('bug', 'no-retry'), RESTART_TIMEOUT, 'This wait has no timeout.')],
    need: {
      seed: 17,
      interventions: [LEADER_CRASHES, fault(85, 'crash', 'P4')],
      without: { bug: 'no-retry' },
      scene:
        'The leader P5 has crashed, and in the election that follows, P4 answers OK to the other three and then crashes before it has won.',
      harm: {
        title: 'Nobody leads',
        text: 'After the leader P5 has crashed, P4 answers OK to the others, and then crashes too. P1, P2 and P3 wait for it forever.',
        at: violated('agreed'),
        ...SECOND_CRASH,
      },
      otherwise: {
        title: 'P3 takes over',
        text: 'The crashed P4 never announces that it has won, so P3 times out and holds another election. This time it gets no OK, and wins.',
        at: { ms: 125 },
        ...SECOND_CRASH,
        show: { ...show, lanes: ['P3', 'P4', 'P5'] },
      },
    },
  }),
  rule(
    'win',
    'If you are still electing after 10 ms without an **OK**, become the leader instead. Send **COORDINATOR** to every lower process.',
    {
      evidence: [decision('wins')],
      sends: ['COORDINATOR'],
      changes: [struck(is('bug', 'short-timeout'), '10 ms', '5 ms')],
      need: {
        seed: BULLY.seed,
        interventions: [{ ...fault(0, 'delay', 'P5/ok.4'), amount: 2000 }],
        without: { bug: 'short-timeout' },
        scene:
          'P4 and P5 begin their elections at the same moment, and P5’s OK is slow: it arrives 6 ms after P4 sent its ELECTION.',
        harm: {
          title: 'For a moment, P4 and P5 both lead',
          text: 'P5’s OK is slow, so P4’s ELECTION is answered only after 6 ms. P4 stops waiting after 5 ms and takes P5 for crashed, and both win.',
          at: { ms: 32.9 },
          ...TOP_TWO,
        },
        otherwise: {
          title: 'Only P5 leads',
          text: 'P5’s slow OK reaches P4 after 6 ms, well within the 10 ms. P4 waits for the winner, and follows P5.',
          at: { ms: 39 },
          ...TOP_TWO,
        },
      },
    },
  ),
  rule('follow', 'On **COORDINATOR**, stop electing, waiting or leading, and follow its sender.', {
    evidence: [handling('on_coordinator')],
  }),
  rule('lead', 'While you lead, send **HEARTBEAT** to every lower process every 10 ms.', {
    evidence: [sending('heartbeat')],
    sends: ['HEARTBEAT'],
    quiet: true,
  }),
  rule('hear', 'Treat a **HEARTBEAT** like a **COORDINATOR**.', {
    evidence: [handling('on_heartbeat')],
    quiet: true,
  }),
  rule('restart', 'At the start, and after a restart, follow nobody, and listen for a leader.', {
    standing: true,
    evidence: [RESTARTS],
    changes: [
      reworded(BY_HAND, 'At the start, and after', 'After'),
      reworded(
        BY_HAND,
        'follow nobody, and listen for a leader',
        'send **HALT** to every lower process, and hold an election',
      ),
    ],
    example: { seed: BULLY.seed, interventions: P3_RESTARTS },
  }),
  rule('halt', 'On **HALT**, stop leading or following, and wait as after an **OK**.', {
    when: [BY_HAND],
    evidence: [handling('on_halt')],
    example: { overrides: { byHand: 'on' }, interventions: P3_RESTARTS },
  }),
]

const ring: Rule[] = [
  rule('initiate', `${UNPROMPTED} with your own number. You are now electing.`, {
    evidence: [decision('starts an election')],
    sends: ['ELECTION *'],
    changes: [reworded(BY_HAND, UNPROMPTED, 'To start an election, send an **ELECTION**')],
    example: RING,
  }),
  rule(
    'pass-on',
    'Pass on an **ELECTION** with a higher number than yours. You are now electing.',
    {
      evidence: [decision('passes on the number *')],
      sends: ['ELECTION *'],
      changes: [struck(FORWARD_ALL, 'a higher number than', 'any number but')],
      example: RING,
    },
  ),
  rule(
    'replace',
    'If a lower number arrives and you are not electing, replace it with your own, and pass that on. You are now electing.',
    {
      evidence: [decision('replaces * with *')],
      sends: ['ELECTION *'],
      changes: [struck.whole(FORWARD_ALL)],
      example: RING,
    },
  ),
  rule('drop', 'If a lower number arrives while you are electing, drop it.', {
    evidence: [decision('drops the number *')],
    changes: [struck.whole(FORWARD_ALL)],
    example: { ...RING, seed: BULLY.seed },
  }),
  rule(
    'come-back',
    'If an **ELECTION** brings your own number back, stop electing, and lead. Send **ELECTED** with your number.',
    {
      evidence: [decision('wins')],
      sends: ['ELECTED *'],
      changes: [struck(is('bug', 'no-announcement'), 'Send **ELECTED** with your number.')],
      example: RING,
    },
  ),
  rule(
    'announce',
    'On **ELECTED**, stop electing. Unless you have won, follow the winner and pass the message on.',
    { evidence: [handling('on_elected')], sends: ['ELECTED *'], example: RING },
  ),
  rule(
    'start-over',
    'A process that restarts forgets everything, and begins again. Nobody bypasses a crashed process or resends a lost message, so either can stop the election.',
    {
      part: 'simulation',
      evidence: [RESTARTS],
      changes: [reworded(BY_HAND, 'begins again', 'starts an election')],
      example: { ...RING, interventions: P3_RESTARTS },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'Every process', machines: ['P*'], when: [is('algorithm', 'bully')], rules: bully },
    {
      name: 'Every process, sending only to its successor',
      machines: ['P*'],
      when: [is('algorithm', 'ring')],
      rules: ring,
    },
  ],
  details: [
    {
      text: 'The highest process waits for an **OK** like any other. In the textbook, it wins at once.',
      when: [is('algorithm', 'bully')],
    },
    {
      text: 'A process waits for a random 20 to 48 ms before it applies rule {rule:initiate}.',
      when: [is('algorithm', 'ring'), is('byHand', 'off')],
    },
    {
      text: 'No process acts until the user starts an election or restarts a process.',
      when: [BY_HAND],
    },
  ],
  tones: {
    ELECTION: 'request',
    OK: 'reply',
    COORDINATOR: 'group',
    HEARTBEAT: 'muted',
    ELECTED: 'group',
  },
}
