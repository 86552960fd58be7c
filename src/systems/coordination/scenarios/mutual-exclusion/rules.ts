import {
  decision,
  handling,
  reworded,
  rule,
  sending,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'
import type {
  ProtocolRules,
  Rule,
  RuleRun,
} from '../../../../scenario/document/schema/rule-schema.ts'
import { byHand, delay } from '../practice-parts.ts'
import { CENTRAL, ONCE, PEERS, RING } from './shared.ts'

const ENTERS = decision('enters')
const WAITS = decision('waits to enter')
const LEAVES = handling('on_leave')
const DEFERS = { kind: 'change:text', entity: '*/deferred' }
const EARLY_PASS = is('bug', 'early-pass')
const HIGHEST =
  'the highest logical time in any **REQUEST** that you have received, or 0 if there is none'
const BOTH_INSIDE = 'P1 and P2 are both inside'
const EXCHANGE = {
  historyFrom: { ms: 0 },
  from: { ms: 2.95 },
  show: { cards: false, axis: 'time' },
} as const
/** P1's request to P3 would cross P2's lane just where P2 asks, and seem to be the cause. */
const AFTER_THE_REPLIES = {
  ...EXCHANGE,
  at: { ms: 8.5 },
  show: { ...EXCHANGE.show, lanes: ['P1', 'P2'] },
}
const BOTH_ASK =
  'P1 and P2 both ask with the time 1, each before the other’s REQUEST arrives, and P3 (not drawn) replies to both.'
const P2_WAITS = {
  title: 'P1 enters, and P2 waits',
  ...AFTER_THE_REPLIES,
}

function restart(id: string, text: string, run: RuleRun, machine: string): Rule {
  return rule(id, text, {
    part: 'simulation',
    evidence: [{ kind: 'reboot' }],
    example: { ...run, interventions: [fault(8.5, 'reboot', machine)] },
  })
}

const peer: Rule[] = [
  rule('choose-time', `When you are idle and want to enter, take ${HIGHEST}, and add 1.`, {
    evidence: [WAITS],
    changes: [
      struck(is('bug', 'no-clock'), HIGHEST, 'the time with which you started'),
      reworded(
        isNot('start', 'zero'),
        '0 if there is none',
        'your starting time if that is higher',
      ),
    ],
    need: {
      ...byHand()(delay('P3/reply.1', 2.5), call(1, 'P2', 'request'), call(4, 'P1', 'request')),
      without: { bug: 'no-clock' },
      scene:
        'P1 replies to P2’s REQUEST 1.2 and then sends its own, which arrives while P2 still waits for a slow reply from P3.',
      harm: {
        title: BOTH_INSIDE,
        text: 'P1 replies to P2’s REQUEST 1.2, and then asks with the lower stamp 1.1. P2 is still waiting and gives way to that stamp, so each has the other’s reply.',
        at: { ms: 11 },
        highlight: ['REQUEST 1.1'],
        ...EXCHANGE,
      },
      otherwise: {
        title: 'P2 enters, and P1 waits',
        text: 'P1 has received the time 1, so it asks with the stamp 2.1. P2’s stamp is lower, so P2 defers its reply.',
        at: { ms: 11 },
        ...EXCHANGE,
      },
    },
  }),
  rule(
    'request',
    'Send **REQUEST** to all others, stamped with that time and, to break ties, your process number. You are now waiting.',
    {
      evidence: [sending('request')],
      sends: ['REQUEST*'],
      changes: [struck(is('bug', 'no-tie-break'), ' and, to break ties, your process number')],
      need: {
        ...PEERS,
        without: { bug: 'no-tie-break' },
        scene: BOTH_ASK,
        harm: {
          title: BOTH_INSIDE,
          text: 'P1 and P2 both ask with the stamp 1. Neither stamp is lower, so each replies to the other.',
          ...AFTER_THE_REPLIES,
        },
        otherwise: {
          ...P2_WAITS,
          text: 'The stamps are 1.1 and 1.2, so P1’s is lower. P2 replies to P1, but P1 defers its reply to P2.',
        },
      },
    },
  ),
  rule('reply', 'On a **REQUEST**, answer with **REPLY** at once, unless you must defer it.', {
    evidence: ['on_request', 'on_repeated'].map((name) => ({ ...handling(name), unless: DEFERS })),
    sends: ['REPLY'],
    changes: [struck(is('bug', 'no-deferral'), ', unless you must defer it')],
  }),
  rule(
    'defer',
    'While you are waiting or inside, defer your **REPLY** if your current request has a lower stamp than the sender’s.',
    {
      evidence: [decision('defers its REPLY to *')],
      changes: [struck.whole(is('bug', 'no-deferral'))],
      need: {
        ...PEERS,
        without: { bug: 'no-deferral' },
        scene: BOTH_ASK,
        harm: {
          title: BOTH_INSIDE,
          text: 'P1 has the lower stamp, but replies to P2’s REQUEST all the same. P3 (not drawn) replies to both, so both enter.',
          highlight: ['P1: REPLY'],
          ...AFTER_THE_REPLIES,
        },
        otherwise: {
          ...P2_WAITS,
          text: 'P1 has the lower stamp, so it defers its reply to P2. P2 lacks that reply until P1 leaves.',
        },
      },
    },
  ),
  rule('enter', 'Enter when all others have replied to your current request.', {
    evidence: [ENTERS],
  }),
  rule(
    'leave',
    'When you leave, send every deferred **REPLY** that you still owe. You are now idle.',
    {
      evidence: [LEAVES],
      sends: ['REPLY'],
    },
  ),
  restart(
    'restart',
    'A process that restarts forgets its request, the replies that it owes and the times that it has received. Two processes may then enter, or one may wait for ever.',
    PEERS,
    'P2',
  ),
  rule(
    'ask-again',
    'When the user asks, a process repeats its **REQUEST** to those that have not replied. One that has deferred its **REPLY** ignores the copy. If an earlier message was only slow, a second **REPLY** may later let two processes in.',
    {
      part: 'simulation',
      when: [is('byHand', 'on')],
      evidence: [sending('repeated')],
      example: {
        overrides: { ...ONCE, byHand: 'on' },
        interventions: [
          fault(0, 'lose', 'P3/reply.1'),
          call(1, 'P1', 'request'),
          call(10, 'P1', 'repeat'),
        ],
      },
    },
  ),
]

const client: Rule[] = [
  rule(
    'client-request',
    'When you are idle and want to enter, send **REQUEST** to the server S, and wait.',
    {
      evidence: [sending('request')],
      sends: ['REQUEST*'],
      example: CENTRAL,
    },
  ),
  rule('client-enter', 'On a **GRANT**, enter.', { evidence: [ENTERS], example: CENTRAL }),
  rule('client-leave', 'When you leave, send **RELEASE** to S. You are now idle.', {
    evidence: [sending('release')],
    sends: ['RELEASE'],
    example: CENTRAL,
  }),
  restart(
    'client-restart',
    'A process that restarts forgets that it was waiting or inside, so the lock may never be released.',
    CENTRAL,
    'P3',
  ),
]

const server: Rule[] = [
  rule(
    'grant',
    'The lock is free at first. On a **REQUEST**, if the lock is free, mark it as held and answer with **GRANT**.',
    {
      evidence: [handling('on_request')],
      sends: ['GRANT'],
      changes: [struck(is('bug', 'always-grant'), ' if the lock is free,')],
      example: CENTRAL,
    },
  ),
  rule('queue', 'Otherwise, put the request at the end of your queue.', {
    evidence: [decision('queues *'), decision('drops *')],
    changes: [
      struck.whole(is('bug', 'always-grant')),
      struck(is('bug', 'no-queue'), 'put the request at the end of your queue', 'drop the request'),
    ],
    example: CENTRAL,
  }),
  rule(
    'grant-next',
    'On a **RELEASE**, take the first request out of your queue, and answer it with **GRANT**. If there was none, mark the lock as free.',
    { evidence: [handling('on_release')], sends: ['GRANT'], example: CENTRAL },
  ),
  restart(
    'server-restart',
    'A server that restarts forgets its queue and takes the lock to be free, so two processes may enter.',
    CENTRAL,
    'S',
  ),
]

const member: Rule[] = [
  rule(
    'create-token',
    'If you are P1, create one **TOKEN** at the start, and pass it to the next process.',
    {
      evidence: [decision('creates a token')],
      sends: ['TOKEN'],
      example: RING,
    },
  ),
  rule('await-token', 'When you want to enter, wait for the **TOKEN**.', {
    evidence: [WAITS],
    example: RING,
  }),
  rule(
    'pass-token',
    'If the **TOKEN** arrives and you are not waiting, pass it to the next process.',
    {
      evidence: [handling('on_token')],
      sends: ['TOKEN'],
      // With this seed, P2 is still idle when the token first reaches it.
      example: { ...RING, seed: 22 },
    },
  ),
  rule('keep-token', 'If it arrives while you are waiting, enter, and keep it.', {
    evidence: [ENTERS],
    changes: [struck(EARLY_PASS, 'keep it', 'pass it on at once')],
    example: RING,
  }),
  rule('release-token', 'When you leave, pass the **TOKEN** to the next process.', {
    evidence: [LEAVES],
    sends: ['TOKEN'],
    changes: [struck(EARLY_PASS, 'pass the **TOKEN** to the next process', 'send nothing')],
    example: RING,
  }),
  restart(
    'member-restart',
    'A process that restarts forgets its request, and loses any token that it held. P1 also creates a new token, so two processes may enter.',
    RING,
    'P4',
  ),
]

const using = (algorithm: string) => [is('algorithm', algorithm)]

export const rules: ProtocolRules = {
  roles: [
    { name: 'Every process', machines: ['P*'], when: using('ricart-agrawala'), rules: peer },
    { name: 'A process', machines: ['P*'], when: using('central'), rules: client },
    { name: 'The server', machines: ['S'], when: using('central'), rules: server },
    { name: 'Every process in the ring', machines: ['P*'], when: using('ring'), rules: member },
  ],
  details: [
    {
      text: 'A process compares the stamps even while it is inside, whereas many textbooks then always defer. If every rule is followed and nothing fails, the result is the same.',
      when: using('ricart-agrawala'),
    },
    {
      text: 'S does not check that a **RELEASE** comes from the lock’s holder.',
      when: using('central'),
    },
    {
      text: 'A process that is inside discards a second **TOKEN**.',
      when: [...using('ring'), isNot('bug', 'early-pass')],
    },
  ],
  tones: { REQUEST: 'request', REPLY: 'reply', GRANT: 'reply', RELEASE: 'group', TOKEN: 'timer' },
}
