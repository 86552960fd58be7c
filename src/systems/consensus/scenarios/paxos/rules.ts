import {
  decision,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'
import { DECIDES, IN_TURN, TOGETHER } from './shared.ts'

const ANY_ONE = struck(is('quorum', '1'), 'a majority', 'one acceptor')
const NO_RETRY = is('retry', 'off')
const RESTARTS = { kind: 'reboot' }
const BOTH_DECIDE = { ...DECIDES, nth: 2 }

/** The stage shows only how a run ends, which is much the same whichever rule is missing. */
const history = (acceptors: string, ...messages: string[]) => ({
  figures: ['sequence'],
  show: {
    cards: false,
    machines: ['P1', acceptors, 'P2'],
    messages: [...messages, 'ACCEPT', 'decides*'],
  },
})
const SECOND_BALLOT = {
  historyFrom: { ms: 6.1 },
  from: { ms: 18.5 },
  ...history('A*', 'PREPARE', 'PROMISE(12*', 'ACCEPTED'),
  highlight: ['A2: PROMISE(12*', 'ACCEPT(12*'],
}
export const RIVAL_BALLOTS = {
  historyFrom: { ms: 4.9 },
  from: { ms: 7.15 },
  ...history('A2', 'PREPARE(12)', 'PROMISE(12*', 'ACCEPTED', 'NACK'),
}
const AFTER_RESTARTS = {
  ...SECOND_BALLOT,
  from: { ms: 13.9 },
  highlight: ['A2: PROMISE(12*', 'A3: PROMISE(12*'],
}

const proposer: Rule[] = [
  rule(
    'prepare',
    'Send **PREPARE** to all acceptors, with a ballot that is yours alone, and higher than your last. Ignore answers to other ballots.',
    { evidence: [sending('prepare')], sends: ['PREPARE'] },
  ),
  rule(
    'propose',
    'Once a majority has promised, send **ACCEPT** to all, with the value of the highest accepted ballot that they report, or if there is none, your own. Ignore later promises.',
    {
      evidence: [sending('accept')],
      sends: ['ACCEPT'],
      changes: [
        ANY_ONE,
        struck(
          is('adopt', 'off'),
          'the value of the highest accepted ballot that they report, or if there is none,',
        ),
        struck(is('adopt', 'lowest'), 'highest', 'lowest'),
        struck(is('adopt', 'always'), 'your own', '“nothing”'),
      ],
      need: {
        seed: IN_TURN,
        without: { adopt: 'off' },
        scene:
          'All three acceptors have accepted P1’s X when P2, which wants Y, begins a higher ballot.',
        harm: {
          ...SECOND_BALLOT,
          title: 'Two values are chosen',
          text: 'The acceptors have accepted X, and report that to P2, but P2 sends its own Y. Acceptors compare only ballots, so they accept Y too.',
          at: BOTH_DECIDE,
        },
        otherwise: {
          ...SECOND_BALLOT,
          title: 'Both proposers decide X',
          text: 'The promises report X, so P2 adopts it. Its ballot only chooses X again.',
          at: BOTH_DECIDE,
        },
      },
    },
  ),
  rule('decide', 'Once a majority has answered **ACCEPTED**, decide that value and stop.', {
    evidence: [DECIDES],
    // This variant also weakens the rule before, so it cannot show that this one is needed.
    changes: [ANY_ONE],
  }),
  rule('back-off', 'On **NACK**, give up the ballot. Retry after a random wait.', {
    evidence: [decision('gives up ballot *')],
    changes: [
      reworded(NO_RETRY, ' Retry after a random wait.'),
      struck(is('backoff', 'off'), 'after a random wait', 'at once'),
    ],
    example: { seed: TOGETHER },
  }),
  rule('time-out', 'If you have not decided in time, retry from rule {rule:prepare}.', {
    evidence: [decision('tries a higher ballot')],
    changes: [reworded(NO_RETRY, 'retry from rule {rule:prepare}', 'go on waiting')],
    example: { seed: IN_TURN, interventions: [fault(0, 'isolate', 'P1')] },
  }),
  rule(
    'start-over',
    'Save each ballot on disk before you use it. After a restart, go to rule {rule:prepare}.',
    {
      standing: true,
      evidence: [RESTARTS],
      changes: [
        reworded(is('byHand', 'on'), 'go to rule {rule:prepare}', 'wait until the user asks'),
      ],
      example: { seed: IN_TURN, interventions: [fault(5, 'reboot', 'P1')] },
    },
  ),
]

const acceptor: Rule[] = [
  rule(
    'promise',
    'On **PREPARE**, promise to refuse lower ballots. Send **PROMISE** with the last ballot and value that you accepted, if any.',
    { evidence: [sending('promise')], sends: ['PROMISE'] },
  ),
  rule(
    'accept',
    'On **ACCEPT**, accept its ballot and value, and send **ACCEPTED**. This makes the same promise.',
    {
      evidence: [sending('accepted')],
      sends: ['ACCEPTED'],
    },
  ),
  rule(
    'refuse',
    'But if you have promised a higher ballot, refuse a **PREPARE** or **ACCEPT**: send **NACK**, and change nothing.',
    {
      evidence: [decision('refuses ballot *')],
      sends: ['NACK'],
      changes: [struck(is('promises', 'off'), 'or **ACCEPT**')],
      example: { seed: TOGETHER },
      need: {
        seed: TOGETHER,
        without: { promises: 'off' },
        scene:
          'P1’s ACCEPT for X in ballot 11 reaches the acceptors just after they have promised ballot 12 to P2, which wants Y.',
        harm: {
          ...RIVAL_BALLOTS,
          highlight: ['PROMISE(12*', 'ACCEPTED(11)'],
          title: 'Two values are chosen',
          text: 'A2 promises ballot 12 and reports no value, but then breaks that promise by accepting P1’s X. A1 and A3 (not drawn) do the same, so X is chosen, and then P2’s Y too.',
          at: BOTH_DECIDE,
        },
        otherwise: {
          ...RIVAL_BALLOTS,
          highlight: ['PROMISE(12*', 'NACK'],
          title: 'Only Y is chosen',
          text: 'A2 has promised ballot 12, so it answers P1’s ACCEPT with NACK, as do A1 and A3 (not drawn). X is never accepted, and P2 decides Y.',
          at: DECIDES,
        },
      },
    },
  ),
  rule(
    'remember',
    'Before you answer, save your promise and what you have accepted on disk, for use after a restart.',
    {
      standing: true,
      evidence: [RESTARTS],
      changes: [
        struck(is('forget', 'promised'), 'your promise and'),
        struck(is('forget', 'accepted'), 'and what you have accepted'),
      ],
      example: { seed: IN_TURN, interventions: [fault(14, 'reboot', 'A2')] },
      need: {
        seed: IN_TURN,
        interventions: [fault(14, 'reboot', 'A2'), fault(14, 'reboot', 'A3')],
        without: { forget: 'accepted' },
        scene:
          'A2 and A3 restart after X has been chosen, and are then the first to answer P2, which wants Y.',
        harm: {
          ...AFTER_RESTARTS,
          title: 'A chosen value is forgotten, and a second is chosen',
          text: 'X is chosen, but two acceptors restart and forget it. Their promises report nothing, so P2 proposes its own Y before A1’s promise arrives.',
          at: BOTH_DECIDE,
        },
        otherwise: {
          ...AFTER_RESTARTS,
          title: 'Both proposers decide X',
          text: 'The two acceptors find X on their disks, and report it. P2 adopts X.',
          at: BOTH_DECIDE,
        },
      },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'A proposer', machines: ['P*'], rules: proposer },
    { name: 'An acceptor', machines: ['A*'], rules: acceptor },
  ],
  details: [
    {
      text: 'P1 uses the ballots 11, 21, 31 and so on, and P2 uses 12, 22 and 32. A **NACK** names the promised ballot, so that the next one can exceed it.',
    },
    { text: 'A proposer waits 30 to 50 ms for a decision.', when: [is('retry', 'on')] },
  ],
  tones: { PREPARE: 'request', PROMISE: 'reply', ACCEPT: 'group', ACCEPTED: 'reply', NACK: 'loss' },
}
